// 图例的文字。

/** @import { Partly } from "../translate.js" */

/** @type {Partly<typeof import("../en_key.js")>} */
export default {
  key: {
    open: "这些方框是什么意思",
    titles: { servers: "服务器", messages: "消息", logs: "日志" },
    servers: {
      follower: "跟随者：复制领导者的日志",
      candidate: "候选人：想成为领导者",
      leader: "领导者",
      down: "停机的服务器",
      ring: "服务器外面的圆环：它还要等多久。跟随者的圆环走完，它就请求投票；领导者的走完，它就报一次平安。",
    },
    messages: {
      vote: "请求投票",
      entries: "带来日志条目：一次写入（如 x=5），或 [3] 表示三个条目",
      heartbeat: "领导者报平安",
      yes: "回答：是",
      no: "回答：否",
    },
    logs: {
      writing: "正在写入磁盘",
      stored: "已在磁盘上。服务器还没听说它算数，或者崩溃后忘了。",
      committed: "已提交：多数服务器有它，所以它算数",
      applied: "已应用：服务器已执行它，或因它是重复的请求而跳过",
      conflict: "与领导者的日志不同，将被替换",
      configuration: "config：集群有哪些成员",
      noop: "no-op：空条目。新领导者可以由它开始。",
      term: "方框里的数字：写入该条目时的任期",
      frontier: "竖线：据这台服务器所知，线前的条目都算数",
    },
  },
};
