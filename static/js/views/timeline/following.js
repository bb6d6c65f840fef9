// The transport's menu of what stepping follows. While something is followed, its button names it.

/** @import { Send, Topic, ViewModel } from "../../types/view.js" */

import { button, iconButton } from "../../page/buttons.js";
import { guard, html, icon, mount, render } from "../../page/html.js";
import { createPopup } from "../../page/popup.js";
import { everyChange, listTopics, mayFollow } from "../../raft/topics.js";
import { t } from "../../words/translate.js";

/** @param {Send} send */
export function createFollowing(send) {
  const node = mount(html`<div class="following" hidden></div>`);
  /** @type {ViewModel|undefined} */
  let latest;

  /** @param {Topic|null|undefined} topic */
  function buttons(topic) {
    const label = topic ? t("Following {topic}", { topic: topic.name }) : t("Follow one thing step by step");
    const options = { look: "ghost follow", icon: "eye", title: label, "aria-label": label, "aria-haspopup": "menu" };
    return html`${
      button(topic && html`<span class="long">${label}</span><span class="short">${topic.name}</span>`, () =>
        popup.toggle(), options)
    }${topic && iconButton("cross", t("Stop following"), () => choose(null))}`;
  }

  /** @param {Topic|null} topic */
  function choose(topic) {
    popup.close();
    send({ type: "follow", topic });
  }

  /** @param {Topic|null} topic */
  const item = (topic) =>
    html`
      <li role="menuitemradio" aria-checked="${String(topic?.id === latest?.followed?.id)}" tabindex="-1"
        @click="${() => choose(topic)}">${icon("check")}<span>${topic
          ? t("Follow {topic}", { topic: topic.name })
          : t("Step through every event")}</span></li>
    `;

  render(buttons(null), node);
  const popup = createPopup(
    node.querySelector(".follow"),
    "speedm followm",
    document.getElementById("overlay") ?? document.body,
  );
  popup.onopen = () => {
    const topics = [null, everyChange(), ...latest?.state ? listTopics(latest.state) : []];
    popup.fill(t("Follow one thing step by step"), html`<ul role="none">${topics.map(item)}</ul>`);
  };

  return {
    node,
    /** @param {ViewModel} vm */
    update(vm) {
      latest = vm;
      // A run that has not begun has nothing to follow.
      node.toggleAttribute("hidden", !mayFollow(vm) || (vm.edge.position === 0 && !vm.followed));
      node.classList.toggle("on", Boolean(vm.followed));
      render(guard([vm.followed], () => buttons(vm.followed)), node);
    },
  };
}
