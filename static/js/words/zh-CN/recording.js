// 录像的文字。

import { count, seconds } from "../numbers.js";

/** @import { Partly } from "../translate.js" */

const DATE = new Intl.DateTimeFormat("zh-CN", { dateStyle: "medium", timeStyle: "short" });

/** @param {number} s seconds since 1970 */
const date = (s) => DATE.format(s * 1000);

/** @param {import("../../view_types.js").Recorded} recorded */
function state({ difference, imported }) {
  if (imported) return imported.findings ? `发现 ${count(imported.findings)} 处问题` : "未发现问题";
  return difference ? "未通过核对" : "已核对";
}

/** @type {Partly<typeof import("../en_recording.js")>} */
export default {
  recording: {
    eyebrow: "录像",
    text: "一次会话的完整录像，都在这一个文件里。播放它，逐步看，对看到的任何事都可以问为什么。其中什么也不能改变。",
    keys: "按键",
    line: (recorded) => [recorded.imported ? "日志" : "录像", recorded.source, state(recorded), date(recorded.exported_s)].filter(Boolean).join("，"),
    isVerified: (recorded) => state(recorded),
    log: "日志",
    logText: "另一个实现逐行打印的内容。没有执行任何东西：日志说的先采信，再检查。“原因”给出每个事件背后的那一行。",
    failed: (says) => `这次运行没有通过测试。${says} 点击一个事件：“原因”把你的程序的决定与图 2 并列。`,
    played: (program) => `这些服务器由 ${program} 扮演，这里是它所做的一切。在本页按播放，点击发生的任何事：“原因”把 ${program} 的决定与图 2 并列。`,
    byThePaper: "检查以论文为准。红色标记表示这个程序与论文不同之处，这可能是有意为之。",
    back: "回到课程",
    judged: ({ findings, judged }) =>
      findings ? `发现 ${count(findings)} 处问题，播放到那里后见“安全”标签页。` : `这里可以检查的 ${judged.length} 条性质全部成立。`,
    nodes: ({ nodes, servers }) => {
      const names = Object.entries(nodes);
      const renamed = names.filter(([id, name]) => id !== name).map(([id, name]) => `${id} 是 ${name}`).join("，");
      return servers > names.length ? `${renamed}。共 ${servers} 台服务器，画出 ${names.length} 台；全部都检查过。` : renamed;
    },
    facts: {
      source: "来源",
      verified: "核对",
      recorded: "录制于",
      exported: "页面生成于",
      steps: "事件",
      length: "时长",
      engine: "引擎",
      waits: "为什么不再有进展",
      form: "形式",
      checked: "检查",
      nodes: "服务器",
    },
    verified: (difference) =>
      difference ? `否。从事件 ${count(difference.position)} 起与重放不同；这里显示重放，到该处为止。` : "是。重新执行过一遍，每个事件都相同。",
    date,
    length: (us) => `${seconds(us)} 秒`,
    differs: (position) => `未通过核对：从事件 ${count(position)} 起与重放不同`,
  },
};
