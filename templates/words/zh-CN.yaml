# Simplified Chinese, translated by a language model. Each key has the English that the translation was made from; a
# translation of other English than there is now is not used. `make translations` lists what is missing or outdated.
name: 简体中文
# Which form a number takes, as gettext writes it. Chinese has one.
plural: "0"
texts:

  # The pages.
  pages.nothing_here:
    "Nothing here": "这里什么也没有"
  pages.something_went_wrong:
    "Something went wrong": "是我们的错"
  pages.room:
    "room {name}": "房间 {name}"
  pages.script:
    "Script": "脚本"
  pages.trace:
    "Trace": "轨迹"
  pages.classroom:
    "Classroom": "课堂"
  pages.skip_to_students:
    "Skip to the students": "跳到学生"
  pages.needs_javascript:
    "The lab needs JavaScript to show a running cluster.": "实验室要画出运行中的集群，需要 JavaScript。"
  pages.main:
    "Main": "主导航"
  pages.lessons:
    "Lessons": "课程"
  pages.sandbox:
    "Sandbox": "沙盒"
  pages.change_theme:
    "Change theme": "切换主题"
  pages.one_cluster:
    "One cluster for the whole class.": "全班共用一个集群。"
  pages.class_in_short:
    "Everyone sees what you do, predicts what comes next, and can explore alone. You see where everyone is.": "所有人都看到你所做的，预测接下来会发生什么，再独自去尝试。你看得到每个人在哪里。"
  pages.join_a_class:
    "Join a class": "加入课堂"
  pages.class_code:
    "Code of the class": "课堂代码"
  pages.join:
    "Join": "加入"
  pages.instructor_has_code:
    "Your instructor has the code.": "代码在你的老师那里。"
  pages.open_a_class:
    "Open a class": "开设课堂"
  pages.lesson:
    "Lesson": "课程"
  pages.class_name:
    "Name of the class": "课堂名称"
  pages.class_name_example:
    "Tuesday group": "周二班"
  pages.everybody_sees_it:
    "Everyone in the class sees it.": "所有人都看得到。"
  pages.your_name:
    "Your name": "你的名字"
  pages.students_follow_you:
    "Students follow you by this name.": "学生以这个名字跟随你。"
  pages.instructor_key:
    "Instructor key": "教师密钥"
  pages.key_was_printed:
    "The server printed it the first time it started.": "服务器第一次启动时把它打印了出来。"
  pages.open_the_class:
    "Open the class": "开设课堂"
  pages.try_instead:
    "Try {legal}.": "{legal}。"
  pages.all_lessons:
    "All lessons": "全部课程"
  pages.open_sandbox:
    "Open sandbox": "打开沙盒"
  pages.skip_to_lessons:
    "Skip to the lessons": "跳到课程"
  pages.headline:
    "Watch five servers agree on the same data.": "看五台服务器就同一份数据达成一致。"
  pages.in_short:
    "Cut their links. Crash the leader. Step through every vote and every copied entry, and ask why it happened.": "切断链路，让领导者崩溃，逐步看每一张选票、每一个复制的条目，并追问为什么。"
  pages.begin:
    "Begin “{title}”": "开始“{title}”"
  pages.minutes:
    "{minutes} min": "{minutes} 分钟"
  pages.cannot_be_opened:
    "Cannot be opened": "无法打开"
  pages.no_lessons:
    "There are no lessons here. The sandbox works without one.": "这里没有课程。沙盒不需要课程。"
  pages.sandbox_in_short:
    "Your own cluster, with nothing scripted.": "你自己的集群，没有任何剧本。"
  pages.five_servers:
    "Five servers and a network": "五台服务器和一个网络"
  pages.as_long_as_you_like:
    "As long as you like": "想玩多久就玩多久"
  pages.sandbox_actions:
    "Elect, write, crash, cut, heal, step back and fork.": "选举、写入、崩溃、切断、恢复、退回、分叉。"
  pages.paper:
    "Terms and sections follow “In Search of an Understandable Consensus Algorithm”, extended version.": "术语和章节依照论文“In Search of an Understandable Consensus Algorithm”扩展版。"
  pages.forget_progress:
    "Forget my progress": "清除我的进度"
  pages.words_and_sources:
    "Words and sources": "词汇与来源"
  pages.frames_and_script:
    "Frames and script": "帧与脚本"
  pages.no_account:
    "The class sees it. No account and no password are needed.": "全班都看得到。不需要账号，也不需要密码。"
  pages.lab:
    "Lab": "实验室"
  pages.language:
    "Language": "语言"
  pages.needs_newer_browser:
    "This page needs a newer browser: Chrome 123, Firefox 120, Safari 17.5 or later.": "本页需要较新的浏览器：Chrome 123、Firefox 120、Safari 17.5 或更高版本。"
  pages.offline_needs_javascript:
    "This page needs JavaScript to show a recorded cluster.": "本页绘制一段录制的集群，需要 JavaScript。"
  pages.skip_to_cluster:
    "Skip to the cluster": "跳到集群"
  pages.raft_lab:
    "Raft lab": "Raft 实验室"
  pages.breadcrumb:
    "Breadcrumb": "位置"
  pages.cluster:
    "Cluster": "集群"
  pages.clients:
    "Clients": "客户端"
  pages.logs:
    "Logs": "日志"
  pages.inspector:
    "Inspector": "检查器"
  pages.timeline:
    "Timeline": "时间线"
  pages.panels:
    "Panels": "面板"
  pages.line:
    "Line {line}": "第 {line} 行"
  pages.log_begins:
    "How the log begins": "日志的开头"
  pages.how_to_read_log:
    "How should the lines of this log be read?": "这份日志的行怎么读？"
  pages.how_to_write_patterns:
    "Write one regular expression per line. Each adds what its named groups find: node, term, role, vote, commit and more.": "每行写一个正则表达式。每个都补充其命名组找到的内容：node、term、role、vote、commit 等。"
  pages.read_the_log:
    "Read the log": "读取日志"
  pages.log_has_runs:
    "This log has {count:run|runs}. Each was checked separately.": "这份日志里有 {count} 次运行，每次都单独检查过。"
  pages.words:
    "Words": "词汇"
  pages.words_in_short:
    "Terms that the lessons use, each explained in one line.": "课程里的说法，每个一行。"
  pages.sources:
    "Sources": "来源"
  pages.sources_in_short:
    "The lessons cite their sources, so that you can look things up.": "课程注明每件事写在哪里，方便你查阅。"
  pages.paper_section:
    "A section or a figure of the Raft paper:": "Raft 论文的一节或一幅图："
  pages.dissertation:
    "dissertation": "博士论文"
  pages.dissertation_section:
    "A section of the book about Raft:": "关于 Raft 的书中的一节："
  pages.class_list:
    "Class list": "学生名单"
  pages.take_class_list:
    "Take a class list from": "使用名单"
  pages.class_list_columns:
    "Name, ID, Email": "姓名, 学号, 邮箱"
  pages.class_list_in_short:
    "Copied from a spreadsheet or a CSV file; the first line names the columns. Students then choose their name from it.": "从表格或 CSV 文件复制；第一行是列名。之后学生从中选择自己的名字。"
  pages.your_classes:
    "Your classes and homework": "你的课堂和作业"
  pages.server_key:
    "Key of the server": "服务器的密钥"
  pages.show_them:
    "Show them": "显示"
  pages.work_at_home:
    "Work at home?": "在家完成？"
  pages.set_homework:
    "Set homework": "布置作业"
  pages.homework:
    "Homework": "作业"
  pages.homework_in_short:
    "Students open a link, say who they are, and work in the lab. Their work is graded like that of a class.": "学生打开链接，说明自己是谁，然后在实验室里做。评分方式与课堂相同。"
  pages.homework_lesson:
    "What they do": "内容"
  pages.all_of_lesson:
    "All of “{title}”": "“{title}”的全部"
  pages.homework_name:
    "Name of the homework": "作业名称"
  pages.homework_name_example:
    "Week 3: elections": "第 3 周：选举"
  pages.due:
    "Due": "截止时间"
  pages.due_in_short:
    "In your time zone. Leave it empty if there is no date.": "按你的时区。没有截止时间就留空。"
  pages.identified_by:
    "Students identify themselves by": "学生用什么表明身份"
  pages.by_name:
    "name": "姓名"
  pages.by_id:
    "student ID": "学号"
  pages.by_email:
    "e-mail address": "电子邮箱"
  pages.list_and_late_work:
    "Class list and late work": "学生名单和迟交"
  pages.late_penalty:
    "Points lost for each day late, in percent": "每迟一天扣掉的分数，百分比"
  pages.unsigned_value:
    "Value of a recording that this server did not sign, in percent": "不是由这台服务器签名的记录值多少，百分比"
  pages.unsigned_in_short:
    "Such as one that a student made on their own laptop. Nobody can tell whose it is.": "例如学生在自己电脑上做的记录。没有人能说它是谁做的。"
  pages.create_link:
    "Create the link": "创建链接"

  # The report on a student's sessions.
  report.title:
    "Report, {name}": "报告，{name}"
  report.handed_in:
    "Handed in {moment}.": "提交于 {moment}。"
  report.late:
    "{days:day|days} late.": "迟交 {days} 天。"
  report.score:
    "Score {points} of {possible}": "得分 {points}，满分 {possible}"
  report.scenarios:
    "Scenarios": "场景"
  report.unverified:
    "not verified": "未通过验证"
  report.missing:
    "not handed in": "未提交"
  report.lateness:
    "Points are deducted from each scenario that is late.": "迟交的场景各自扣分。"
  report.replay_verified:
    "Replay verified": "重放已验证"
  report.all_matched:
    "The run was replayed from seed {seed}, and all {count} events matched.": "从种子 {seed} 重新运行了全部 {count} 个事件，每个状态都一致。"
  report.signed:
    "Signed by the server.": "由服务器签名。"
  report.signature_unchecked:
    "The signature was not checked.": "未检查签名。"
  report.not_verified:
    "Not verified": "未通过验证"
  report.counts_nothing:
    "It scores no points: {reason}.": "不计分：{reason}。"
  report.would_have_scored:
    "If it were verified, it would score {points}.": "若不论验证，本可得 {points} 分。"
  report.at_a_glance:
    "An overview of the run: leaders, actions and goals. The lists below contain the same.": "运行概览：谁领导，做了什么，在哪里达成目标。下面的列表说的是同样的内容。"
  report.goals:
    "Goals": "目标"
  report.leader:
    "Leader": "领导者"
  report.actions:
    "Actions": "操作"
  report.optional:
    "optional": "可选"
  report.met_by_class:
    "The class met this at event {position}, before the student continued alone.": "由课堂在事件 {position} 达成，那时还不是自己的运行。"
  report.in_another_run_says:
    "In another run:": "在另一次运行中："
  report.lost:
    "Lost again at event {position}: {says}": "在事件 {position} 处失去：{says}"
  report.met_in_part:
    "Not met. At the end, {holding} of {parts} conditions were true.": "未达成。结束时 {parts} 个部分中有 {holding} 个成立。"
  report.not_met:
    "Not met.": "未达成。"
  report.answers:
    "Answers": "回答"
  report.asked_at:
    "Asked at": "提问时间"
  report.question:
    "Question": "问题"
  report.answer:
    "Answer": "回答"
  report.what_happened:
    "What happened": "实际发生的"
  report.points:
    "Points": "得分"
  report.in_another_run:
    "in another run": "另一次运行"
  report.no_answer:
    "None": "无"
  report.never_asked:
    "The run did not get this far.": "运行没有到达那里。"
  report.undecided:
    "Not decided by the end.": "到结束时尚无定论。"
  report.answered_again:
    "Answered again later; the first answer counts.": "后来又回答过；以第一次回答为准。"
  report.right:
    "right": "正确"
  report.wrong:
    "wrong": "错误"
  report.skipped:
    "skipped": "跳过"
  report.not_answered:
    "not answered": "未回答"
  report.open:
    "open": "未定"
  report.kept_when_wrong:
    "A wrong answer still earns {points}, because it was given before the event.": "答错的，因在事件发生前作答，仍得 {points} 分。"
  report.what_was_done:
    "Actions taken": "所做的操作"
  report.by_the_lesson:
    "by the lesson": "由课程执行"
  report.more:
    "{count} more": "另有 {count} 项"
  report.handed_in_besides:
    "Also handed in": "另外提交的"
  report.a_file:
    "a file": "一个文件"
  report.how_judged:
    "Goals and answers were checked by replaying the recording. Its own claims were not used.": "目标和回答由重新运行轨迹来评判。轨迹自己的任何说法都不被采信。"
  classroles.learner:
    "learner": "学生"
  classroles.presenter:
    "presenter": "主讲人"
  classroles.owner:
    "owner": "所有者"
  classroles.viewer:
    "viewer": "旁观者"
  parts.sentence:
    "{clause}.": "{clause}。"
  parts.edge_only:
    "{directive} lets time pass, and time passes at the live edge only": "{directive} 会让时间前进，而时间只在最新的时刻前进"
  parts.does_not_hold:
    "{predicate} does not hold here": "{predicate} 在这里不成立"
  parts.forked:
    "You changed what happens after {seconds} s. This new run is branch {name}, and the old run is kept.": "你改变了 {seconds} 秒之后发生的事。这次新的运行是分支 {name}，原来的运行仍然保留。"

  # What the server cannot do, and what would be possible instead.
  errors.nothing_at:
    "There is nothing at {path}.": "{path} 处什么也没有。"
  errors.no_such_server:
    "There is no {server}.": "没有 {server}。"
  errors.class_ended:
    "The presenter has ended the class.": "主讲人结束了课堂。"
  errors.frozen:
    "The presenter has paused all rooms. You can continue when they resume.": "主讲人暂停了所有房间。恢复后你可以继续。"
  errors.nobody_there:
    "There is no {name} now.": "现在没有{name}。"
  errors.body_too_large:
    "The body is too large.": "请求的正文太大。"
  errors.body_too_slow:
    "The body took too long.": "请求的正文传得太久。"
  errors.body_incomplete:
    "The request body is incomplete.": "请求的正文没有传完。"
  errors.harmless_variant:
    "{variant}: this is slower, but breaks nothing.": "{variant}：这样会慢一些，但不破坏什么。"
  errors.cluster_too_small:
    "This only does harm with {servers} or more servers.": "至少要 {servers} 台服务器才会造成危害。"
  errors.search_stopped:
    "The search stopped unexpectedly.": "搜索的进程已结束。"
  errors.no_such_branch:
    "There is no branch {branch}.": "没有分支 {branch}。"
  errors.no_such_recording:
    "There is no such recording.": "没有这份记录。"
  errors.class_over:
    "The class has ended.": "课堂已结束。"
  errors.body_not_json:
    "The body must be JSON.": "请求的正文必须是 JSON。"
  errors.origin_not_allowed:
    "Pages from {origin} are not allowed here.": "{origin} 的页面不能在这里做任何事。"
  errors.instructor_key_needed:
    "Enter the instructor key. The server printed it the first time it started.": "需要教师密钥。服务器第一次启动时显示过它。"
  errors.not_in_class:
    "You are not in this class. Join it with the class code.": "你不在这个课堂里，或已不在。请用课堂代码加入。"
  errors.list_too_long:
    "The list is too long.": "名单太长。"
  errors.not_a_class_list:
    "This is not a class list: {reason}.": "这不是学生名单：{reason}。"
  errors.no_such_class:
    "There is no such class.": "没有这个课堂。"
  errors.class_full:
    "The class is full.": "课堂已满。"
  errors.no_such_code:
    "No open class has this code. Check it, or ask your presenter.": "没有开着的课堂使用这个代码。请再看一遍，或问主讲人。"
  errors.classes_limit:
    "The server has reached its class limit.": "服务器的课堂数已达上限。"
  errors.ticket_used:
    "This link was used or has expired. Ask your presenter for another.": "这张入场券已用过，或已过期。请向主讲人再要一张。"
  errors.wrong_instructor_key:
    "This is not this server's instructor key. The server printed it the first time it started.": "这不是这台服务器的教师密钥。服务器第一次启动时显示过它。"
  errors.class_locked:
    "This class is locked and accepts no new members. Ask your presenter.": "课堂已锁定：现在不能有新人进来。请问主讲人。"
  errors.class_has_no_owner:
    "The class has no owner.": "课堂没有所有者。"
  errors.owner_role_is_fixed:
    "The owner's role cannot be changed.": "课堂的所有者不能更换。"
  errors.owner_stays:
    "The class owner cannot be removed.": "课堂的所有者不能移出课堂。"
  errors.no_such_member:
    "There is no such member.": "没有这个成员。"
  errors.class_ended_by:
    "{name} has ended the class.": "{name} 结束了课堂。"
  errors.role_not_allowed:
    "Your role in this class ({role}) does not allow that.": "你在这个课堂里是{role}，不能这样做。"
  errors.control_for_students_only:
    "Only a student of the class can be given control.": "控制权只能交给课堂里的学生。"
  errors.own_rooms_limit:
    "You have opened {most} rooms of your own in this class.": "你在这个课堂里已开了 {most} 个自己的房间。"
  errors.question_not_asked:
    "The class was not asked this question.": "课堂里没有问过这个问题。"
  errors.class_deleted:
    "The class and all work in it were deleted.": "课堂已删除，其中做过的一切也已删除。"
  errors.owner_deleted_with_class:
    "The owner can only be deleted with the class.": "所有者与课堂一起删除。"
  errors.no_longer_in_class:
    "You are no longer in this class.": "你已不在这个课堂里。"
  errors.no_questions_here:
    "This room has no lesson, and asks no questions.": "这个房间没有课程，也不提问。"
  errors.question_closed:
    "The class has moved on, and this question is closed.": "课堂已继续，这个问题也已过去。"
  errors.class_room_over:
    "The room of the class has ended. The presenter can open another.": "课堂的房间已结束。主讲人可以在另一个房间继续。"
  errors.question_not_open:
    "This question is not open.": "这个问题现在没有开放。"
  errors.answered_already:
    "You have already answered; your first answer counts.": "这个问题你已回答过，以第一次的回答为准。"
  errors.name_too_long:
    "This has {length} characters; at most {longest} are allowed.": "这太长了：有 {length} 个字，最多只能有 {longest} 个。"
  errors.watching_only:
    "This key lets you watch the room, not control it.": "这把密钥只能旁观房间，不能操作。"
  errors.too_fast:
    "That is too fast.": "太快了。"
  errors.branch_needs_name:
    "A branch needs a name.": "分支需要一个名字。"
  errors.searching_already:
    "A search is already running in this room.": "这个房间已经在找破坏的经过。"
  errors.position_not_reached:
    "Branch {branch} has not reached position {position}.": "分支 {branch} 还没有到达位置 {position}。"
  errors.nothing_due:
    "Nothing else will happen on its own.": "不会再有什么自行发生了。"
  errors.only_in_script_files:
    "{directive} works only in a script file.": "{directive} 属于脚本文件；在这里它做不了什么。"
  errors.body_not_a_log:
    "The body must be a log.": "请求的正文必须是日志。"
  errors.no_such_run:
    "This log has no such run.": "这份日志里没有这次运行。"
  errors.log_too_large:
    "The log is too large.": "日志太大。"
  errors.origin_cannot_import:
    "Pages from {origin} cannot open logs here.": "{origin} 的页面不能在这里打开日志。"
  errors.log_expired:
    "This log has expired. Drop it on the lab again.": "这份日志已不再保留。请重新把它拖到实验室。"
  errors.too_many_logs:
    "Your address has opened too many logs.": "你的地址打开了太多日志。"
  errors.cannot_save:
    "The server cannot save right now, so nothing was changed. Earlier work is safe.": "服务器现在什么也保存不了，所以什么也没有改变。之前做过的都还在。"
  errors.room_unreadable:
    "This room was saved, but the saved data is no longer readable.": "这个房间保存过，但保存的内容已无法读取。"
  errors.trace_with_others:
    "Send a trace on its own.": "轨迹要单独给出。"
  errors.script_and_lesson:
    "Send a script without a lesson.": "给出脚本时不能同时给出课程。"
  errors.scenario_without_lesson:
    "This scenario needs the name of its lesson.": "场景属于一门课程，但没有指明是哪一门。"
  errors.lesson_has_changed:
    "The lesson has changed, so this run cannot be resumed.": "课程此后已改动，这次运行无法继续。"
  errors.trace_too_long:
    "The trace has {steps} steps.": "这条轨迹有 {steps} 步。"
  errors.fault:
    "Orbital Raft failed, not Raft. See the server's log.": "出错的是 Orbital Raft，不是 Raft。详情在服务器的日志中。"
  errors.not_a_trace:
    "This is not an Orbital Raft trace (line {line}: {reason}).": "这不是 Orbital Raft 的轨迹（第 {line} 行：{reason}）。"
  errors.room_over:
    "The room has ended.": "房间已结束。"
  errors.room_full:
    "The room is full.": "房间已满。"
  errors.branches_limit:
    "This room has {limit} branches.": "这个房间已有 {limit} 个分支。"
  errors.room_failed:
    "Orbital Raft failed, not Raft. The room has ended; its script lists what was done.": "出错的是 Orbital Raft，不是 Raft。房间已结束；它的脚本记着做过什么。"
  errors.question_open:
    "A question is open. Answer or skip it to continue.": "有一个问题还没有回答。回答或跳过它，运行才会继续。"
  errors.steps_limit:
    "This room has taken {steps} steps, the most a room allows.": "这个房间已走了 {steps} 步，达到房间的上限。"
  errors.read_only:
    "This room is read-only.": "这个房间现在只能观看。"
  errors.wrong_room_key:
    "This is the wrong key for this room.": "密钥与这个房间不符。"
  errors.rooms_limit:
    "The server has reached its room limit.": "服务器的房间数已达上限。"
  errors.no_such_room:
    "There is no such room. It may have ended, or the server was restarted.": "没有这个房间。它可能已结束，或服务器重新启动过。"
  errors.too_many_tries:
    "Too many wrong attempts from your network. Wait a moment and try again.": "尝试错误的次数太多。请稍等再试。"
  errors.no_such_homework:
    "There is no such homework.": "没有这份作业。"
  errors.homework_closed:
    "This homework is closed.": "这份作业已关闭。"
  errors.homework_full:
    "The homework has too many students.": "这份作业的学生太多。"
  errors.no_such_homework_link:
    "No homework has this link. Ask your instructor for the current one.": "没有作业使用这个链接。请向老师要当前的链接。"
  errors.homework_limit:
    "The server has reached its homework limit.": "服务器的作业数已达上限。"
  errors.not_on_list:
    "{name} is not on the class list.": "{name} 不在学生名单上。"
  errors.identity_taken:
    "Someone is already working as {name}.": "已经有人以 {name} 的身份在做。"
  errors.no_such_student:
    "There is no such student.": "没有这名学生。"
  errors.not_in_homework:
    "This is not part of the homework.": "这不是作业的一部分。"
  errors.scenario_started_often:
    "You have started this scenario {times:time|times}.": "这个场景你已经开始过 {times} 次。"
  errors.no_such_answer:
    "This is not one of the answers.": "这不是可选的答案。"
  errors.too_many_own_questions:
    "You have asked too many questions of your own in this scenario.": "你在这个场景里自己提的问题太多了。"
  errors.no_such_round:
    "The class has not done such a scenario.": "这个班没有做过这样的场景。"
  errors.too_many_files:
    "You have handed in too many files.": "你提交的文件太多。"
  errors.program_has_its_rules:
    "Your program plays the servers here, with its own rules.": "这里的服务器由你的程序扮演，它有自己的规则。"
  errors.program_begins_empty:
    "Your program plays the servers, and begins with an empty disk. This script gives servers a state.": "服务器由你的程序扮演，从空磁盘开始。这个脚本给了服务器状态。"
  errors.program_cannot_start:
    "{name} cannot be started: {reason}.": "{name} 无法启动：{reason}。"
  errors.too_long_for_page:
    "This room has taken {steps} steps, more than an offline page holds.": "这个房间走了 {steps} 步，离线页面放不下。"
  errors.origin_cannot_open:
    "Pages from {origin} cannot open rooms here.": "{origin} 的页面不能在这里打开房间。"
  errors.too_many_openings:
    "Your address has opened too many rooms this minute. Try again in {seconds} s.": "你的地址这一分钟打开了太多房间。请在 {seconds} 秒后再试。"
  errors.played_by_program:
    "Your program played this run, so a trace cannot repeat it.": "这次运行由你的程序扮演，所以轨迹无法重复它。"
  errors.watching_cannot_delete:
    "This key lets you watch the room, not delete it.": "这把密钥只能旁观房间，不能删除它。"
  errors.deleted_with_class:
    "This room belongs to a class and is deleted with it.": "这个房间属于一个课堂，与它一起删除。"
  errors.no_program_here:
    "No program of yours plays in this room.": "这个房间里没有你的程序。"
  errors.no_such_format:
    "There is no format {format}.": "没有 {format} 格式。"
  errors.too_large:
    "This is too large for the lab.": "这对实验室来说太大。"
  errors.protocol_not_supported:
    "The sub-protocol is missing or not supported.": "缺少子协议，或不支持它。"
  errors.too_many_tabs:
    "The class is open in too many tabs.": "课堂在太多标签页里打开。"
  errors.only_leaders_show:
    "Only the presenter or the person in control can lead the class.": "只有主讲人或拥有控制权的人能带领全班。"
  errors.homework_lesson_gone:
    "The lesson of this homework no longer exists.": "这份作业的课程已不存在。"
  errors.no_such_lesson:
    "There is no such lesson.": "没有这门课程。"
  errors.no_such_scenario:
    "There is no such scenario.": "没有这个场景。"
  errors.unknown_browser:
    "This browser does not know who you are. Open the link of the homework.": "这个浏览器不知道你是谁。请打开作业的链接。"
  errors.not_a_recording:
    "This is not a recording from the lab.": "这不是实验室的记录。"
  errors.page_cut_off:
    "This page was cut off. Save it again, and send the new file.": "这个页面不完整。请重新保存，再发送新的文件。"
  errors.recording_unreadable:
    "This recording cannot be read to its end ({reason}). Save it again, and send the new file.": "这份记录无法读到结尾（{reason}）。请重新保存，再发送新的文件。"
  errors.recording_of_another:
    "This recording is of {title}, which is not part of the homework.": "这份记录是 {title} 的，不属于这份作业。"
  errors.recording_by_another:
    "This recording is by {name}. Hand in your own.": "这份记录是 {name} 的。请提交你自己的。"
  errors.link_not_valid:
    "This link is not valid. Ask your instructor for another.": "这个链接无效。请向老师再要一个。"
  errors.origin_cannot_connect:
    "Pages from {origin} cannot connect here.": "{origin} 的页面不能在这里连接。"
  errors.too_many_connections:
    "Your address has too many open connections.": "你的地址打开了太多连接。"
  legal.lessons_or_sandbox:
    "the lessons ({home}) or the sandbox ({lab})": "课程在 {home}，沙盒在 {lab}"
  legal.keep_playing:
    "one: let time run, or begin the step again": "有一个：让时间继续，或重新开始这一步"
  legal.body_within:
    "a body that arrives within {seconds} s": "在 {seconds} 秒内到达的正文"
  legal.most_bytes:
    "at most {largest} bytes": "至多 {largest} 字节"
  legal.larger_cluster:
    "a cluster of {servers} servers or more": "至少 {servers} 台服务器的集群"
  legal.harmful_variant:
    "a variant that violates a property": "会破坏某条性质的变体"
  legal.name_of_rules:
    "a name of /api/rules": "/api/rules 中的一个名字"
  legal.own_pages:
    "this server's own pages": "这台服务器自己的页面"
  legal.most_students:
    "at most {most} students": "至多 {most} 名学生"
  legal.class_list:
    "a first line such as name,id,email, and a line for each student": "第一行如 name,id,email，之后每名学生一行"
  legal.class_code:
    "six characters, such as K7F-2QX": "六个字符，例如 K7F-2QX"
  legal.most_classes:
    "at most {limit} classes; end another": "至多 {limit} 个课堂；请先结束另一个"
  legal.most_members:
    "at most {limit} members": "至多 {limit} 名成员"
  legal.when_class_resumes:
    "when the class resumes": "等主讲人继续"
  legal.learner_or_null:
    "a learner, or null": "一名学生，或 null"
  legal.room_of_yours:
    "a room you already have": "你已有的房间"
  legal.another_room:
    "another room": "另一个房间"
  legal.printable:
    "1 to {longest} printable characters": "1 至 {longest} 个可显示的字符"
  legal.interventions_per_second:
    "at most {limit} interventions a second": "每秒至多 {limit} 次干预"
  legal.branch_name:
    "1 to 60 printable characters": "1 至 60 个可显示的字符"
  legal.cancel_search:
    "cancel_search, or wait": "cancel_search，或等待"
  legal.positions:
    "0 to {last}": "0 至 {last}"
  legal.an_intervention:
    "an intervention": "一次干预"
  legal.an_action:
    "an intervention, step, run, settle or expect": "一次干预，或 step、run、settle、expect"
  legal.most_bytes_of_log:
    "at most {largest} bytes; `orbital-raft import` takes longer ones": "至多 {largest} 字节；更长的可用 `orbital-raft import`"
  legal.watch_for_now:
    "watch, or try again later": "请先旁观，稍后再试"
  legal.most_steps:
    "at most {most} steps": "至多 {most} 步"
  legal.script_or_lesson:
    "a script, or a lesson and a scenario": "一段脚本，或一门课程和一个场景"
  legal.lesson_from_start:
    "the lesson from the start": "重新开始这门课程"
  legal.a_trace:
    "a trace": "一条轨迹"
  legal.trace_file:
    "a .trace.jsonl": "一个 .trace.jsonl"
  legal.most_viewers:
    "at most {most} viewers": "至多 {most} 位旁观者"
  legal.most_steps_of_room:
    "at most {most} steps; open another room": "至多 {most} 步；请另开一个房间"
  legal.most_branches:
    "at most {limit} branches": "至多 {limit} 个分支"
  legal.own_key:
    "the room's own key": "这个房间自己的密钥"
  legal.most_rooms:
    "at most {limit} rooms; try again later": "至多 {limit} 个房间；请稍后再试"
  legal.room_of_server:
    "a room of this server": "这台服务器上的一个房间"
  legal.again_in:
    "again in {seconds} s": "{seconds} 秒后再试"
  legal.most_homework:
    "at most {most}; delete some": "至多 {most} 份；请先删除一些"
  legal.identity_on_list:
    "as your instructor knows you": "你的老师登记的名称"
  legal.personal_link:
    "your personal link; your instructor can give you another": "你的个人链接；老师可以再给你一个"
  legal.last_run:
    "continue your last run": "继续上一次的运行"
  legal.most_recordings:
    "at most {most} recordings": "至多 {most} 份记录"
  legal.test_command:
    "`orbital-raft test`, which looks for its mistakes": "用 `orbital-raft test` 查找它的错误"
  legal.script_without_state:
    "a script without terms and logs": "不含任期和日志的脚本"
  legal.most_steps_of_page:
    "at most {most} steps; the trace has no limit": "至多 {most} 步；轨迹没有上限"
  legal.most_rooms_a_minute:
    "at most {most} rooms a minute": "每分钟至多 {most} 个房间"
  legal.control_key:
    "the key to control the room": "能操作房间的密钥"
  legal.most_characters:
    "at most {most} characters": "至多 {most} 个字符"
  legal.most_tabs:
    "at most {most} tabs": "至多 {most} 个标签页"
  legal.recording:
    "a file that ends in .trace.jsonl, or an offline page": "以 .trace.jsonl 结尾的文件，或离线页面"
  legal.most_logs_a_minute:
    "at most {most} logs a minute": "每分钟至多 {most} 份日志"
  legal.most_connections:
    "at most {most} connections": "至多 {most} 个连接"

  # What happened, and why.
  events.heartbeat:
    "heartbeat": "心跳"
  events.a_heartbeat:
    "A heartbeat": "一次心跳"
  events.leads:
    "{server} leads term {term} with votes from {votes}.": "{server} 以 {votes} 的选票领导任期 {term}。"
  events.leads_term:
    "{server} leads term {term}.": "{server} 领导任期 {term}。"
  events.stepped_down:
    "{server} stepped down: {reason}.": "{server} 退下：{reason}。"
  events.stands:
    "{server} stands for election in term {term}.": "{server} 在任期 {term} 参选。"
  events.asks_for_pre_votes:
    "{server} asks whether it could win an election in term {term}.": "{server} 询问自己在任期 {term} 能否当选。"
  events.would_vote:
    "{server} would vote for {candidate} in term {term}.": "{server} 会在任期 {term} 投票给 {candidate}。"
  events.would_not_vote:
    "{server} would not vote for {candidate} in term {term}.": "{server} 不会在任期 {term} 投票给 {candidate}。"
  events.voted:
    "{server} voted for {candidate} in term {term}.": "{server} 在任期 {term} 投票给 {candidate}。"
  events.refused_vote:
    "{server} refused to vote for {candidate} in term {term}.": "{server} 在任期 {term} 拒绝投票给 {candidate}。"
  events.ignored_candidate:
    "{server} ignored {candidate}'s request because it has a leader.": "{server} 忽略了 {candidate} 的请求：它有领导者。"
  events.has_own_vote:
    "{server} counted its own vote.": "{server} 得到了自己的一票。"
  events.got_vote:
    "{server} got {voter}'s vote.": "{server} 得到了 {voter} 的一票。"
  events.refusal_arrived:
    "{voter}'s refusal reached {server}.": "{voter} 的拒绝到达 {server}。"
  events.hands_over:
    "{server} started to transfer leadership to {target}.": "{server} 开始移交给 {target}。"
  events.leads_on:
    "{server} is still the leader: {reason}.": "{server} 继续领导：{reason}。"
  events.changed_term:
    "{server} moved from term {old} to term {new}.": "{server} 从任期 {old} 进入任期 {new}。"
  events.appended:
    "{server} added {indices} of term {term} to its log.": "{server} 把任期 {term} 的{indices} 加入日志。"
  events.removed:
    "{server} removed {indices}.": "{server} 删除了{indices}。"
  events.refused_entries:
    "{server} refused the entries of {leader}.": "{server} 拒绝了 {leader} 的条目。"
  events.learned_match:
    "{server} learned that {follower} holds its log up to index {match_index}.": "{server} 得知 {follower} 持有日志至索引 {match_index}。"
  events.knows_committed:
    "{server} marked {indices} as committed.": "{server} 得知{indices} 已提交。"
  events.applied:
    "{server} applied {indices}.": "{server} 应用了{indices}。"
  events.log_on_disk:
    "{server}'s log is on disk up to index {durable_index}.": "{server} 的日志至索引 {durable_index} 已落盘。"
  events.configuration_appended:
    "{server} has a new configuration in its log: {members} (index {index}).": "{server} 的日志里有了新配置：{members}（索引 {index}）。"
  events.configuration_restored:
    "{server} now uses the configuration {members}.": "{server} 现在采用配置 {members}。"
  events.snapshot_taken:
    "{server} took a snapshot up to index {index}.": "{server} 做了至索引 {index} 的快照。"
  events.snapshot_sent:
    "{server} sends {follower} its snapshot up to index {index}.": "{server} 把至索引 {index} 的快照发给 {follower}。"
  events.chunk_stored:
    "{server} stored a chunk of the snapshot up to index {index} (so far {offset:key-value pair|key-value pairs}).": "{server} 存下了至索引 {index} 的快照的一块（至今 {offset} 对）。"
  events.snapshot_installed:
    "{server} installed a snapshot up to index {index}.": "{server} 接收了至索引 {index} 的快照。"
  events.asked:
    "{client} requested {words}.": "{client} 请求 {words}。"
  events.asked_again:
    "{client} tried again, now with {server}.": "{client} 再次请求，这次向 {server}。"
  events.redirected:
    "{server} redirected {client} to {leader}.": "{server} 让 {client} 去找 {leader}。"
  events.knows_no_leader:
    "{server} could not redirect {client}: it knows no leader.": "{server} 不是领导者，也不知道该让 {client} 去找谁。"
  events.answered:
    "{client} got its answer from {server}.": "{client} 得到了 {server} 的答复。"
  events.refused:
    "{server} refused {client}'s operation. It was not executed.": "{client} 的操作被 {server} 拒绝，没有发生。"
  events.gave_up:
    "{client} gave up waiting. A write that it asked for may still happen.": "{client} 不再等待。它请求的写入仍有可能发生。"
  events.read_registered:
    "{server} will answer {client}'s read at index {index} or later, once round {round} confirms that it still leads.": "{server} 要以索引 {index} 或更新的状态回答 {client}；第 {round} 轮确认它是否仍在领导。"
  events.read_by_leader:
    "{server} answered {client}'s read as leader, at index {index}.": "{server} 作为领导者回答了 {client} 的读取，至索引 {index}。"
  events.read_by_follower:
    "{server} answered {client}'s read as follower, at index {index}.": "{server} 作为跟随者回答了 {client} 的读取，至索引 {index}。"
  events.read_under_lease:
    "{server} answered {client}'s read under its lease.": "{server} 凭租约回答了 {client} 的读取。"
  events.read_from_own_state:
    "{server} answered {client}'s read from its own state, which may be old.": "{server} 用自己的状态回答了 {client} 的读取，不管它有多旧。"
  events.added:
    "{server} was added without any data.": "{server} 被创建，为空。"
  events.crashed:
    "{server} crashed.": "{server} 崩溃。"
  events.crashed_and_lost:
    "{server} crashed and lost {lost_entries:entry|entries} not yet on disk.": "{server} 崩溃，丢失了 {lost_entries} 个尚未落盘的条目。"
  events.restarted:
    "{server} restarted from its disk.": "{server} 从磁盘重启。"
  events.paused:
    "{server} was paused.": "{server} 被暂停。"
  events.resumed:
    "{server} continues.": "{server} 继续运行。"
  events.lost_disk:
    "{server} lost its disk.": "{server} 丢失了磁盘。"
  events.disk_changed:
    "The speed of {server}'s disk changed.": "{server} 的磁盘速度改变了。"
  events.disk_full:
    "{server}'s disk is full: it takes no more writes.": "{server} 的磁盘已满：不再接受写入。"
  events.disk_hangs:
    "{server}'s disk hangs.": "{server} 的磁盘挂起了。"
  events.clock_changed:
    "{server}'s clock runs at {percent}%.": "{server} 的时钟以 {percent}% 的速度运行。"
  events.setting_changed:
    "The setting {key} is now {value}.": "设置 {key} 现在是 {value}。"
  events.link_cut:
    "Messages from {source} no longer reach {target}.": "{source} 的消息不再到达 {target}。"
  events.link_healed:
    "Messages from {source} reach {target} again.": "{source} 的消息又能到达 {target} 了。"
  events.link_changed:
    "The link from {source} to {target} now has its own latency and loss.": "从 {source} 到 {target} 的链路有了自己的特性。"
  events.message_lost:
    "{message} from {source} to {target} was lost on the way.": "{source} 发给 {target} 的 {message} 在途中丢失。"
  events.message_cut_off:
    "{message} from {source} to {target} was lost because the link is cut.": "{source} 发给 {target} 的 {message} 在切断的链路中丢失。"
  events.message_to_stopped:
    "{message} from {source} to {target} was lost because the server is down.": "{source} 发给 {target} 的 {message} 丢失了，因为该服务器已停机。"
  events.message_dropped:
    "{message} from {source} to {target} was dropped by hand.": "{source} 发给 {target} 的 {message} 被人为丢弃。"
  events.message_doubled:
    "{message} from {source} was duplicated.": "{source} 的 {message} 被重复了一份。"
  events.message_delayed:
    "{message} from {source} was delayed.": "{source} 的 {message} 被延迟。"
  events.message_waits:
    "{target} is paused and will read the message later.": "{target} 已暂停，稍后才会读取消息。"
  steps.begins:
    "The cluster starts.": "集群启动。"
  steps.committed:
    "{server} committed {indices}.": "{server} 提交了{indices}。"
  steps.sent:
    "{source} sent {message} to {to}.": "{source} 向 {to} 发送 {message}。"
  steps.sent_heartbeat:
    "{source} sent a heartbeat to {to}.": "{source} 向 {to} 发送了心跳。"
  steps.sent_heartbeats:
    "{source} sent heartbeats to {to}.": "{source} 向 {to} 发送心跳。"
  steps.sent_after_write:
    "{source} finished writing to disk and sent its {message} to {to}.": "{source} 的磁盘写入完成，{message} 发往 {to}。"
  steps.answers:
    "{source} received {sender}'s {request} and answered with {message}.": "{source} 收到 {sender} 的 {request}，以 {message} 回应。"
  steps.sent_on_request:
    "{source} received {sender}'s {request} and sent {message} to {to}.": "{source} 收到 {sender} 的 {request}，向 {to} 发送了 {message}。"
  steps.outside:
    "This came from outside the cluster: {directive}.": "集群外有人这样做：{directive}。"
  steps.is_stopped:
    "{server} is stopped.": "{server} 已停止。"
  steps.arrived:
    "{message} from {source} arrived at {target}.": "{source} 的 {message} 到达 {target}。"
  steps.timer:
    "{server}'s {timer} timer ran out.": "{server} 的{timer}计时器到期。"
  steps.written:
    "{server}'s disk write completed.": "{server} 写往磁盘的内容已持久化。"
  steps.client_waited:
    "{client} waited too long for an answer.": "{client} 等答复等得够久了。"
  links.isolated:
    "{server} was cut off from all other servers.": "{server} 与所有服务器断开。"
  links.cut:
    "The link from {source} to {target} was cut.": "从 {source} 到 {target} 的链路被切断。"
  links.cut_both_ways:
    "The link between {one} and {other} was cut.": "{one} 与 {other} 之间的链路被切断。"
  links.many_cut:
    "{number} links were cut.": "{number} 条链路被切断。"
  links.healed:
    "The link from {source} to {target} was healed.": "从 {source} 到 {target} 的链路已恢复。"
  links.healed_both_ways:
    "The link between {one} and {other} was healed.": "{one} 与 {other} 之间的链路已恢复。"
  links.many_healed:
    "{number} links were healed.": "{number} 条链路已恢复。"
  links.changed:
    "The link from {source} to {target} was changed.": "从 {source} 到 {target} 的链路被改变。"
  links.changed_both_ways:
    "The link between {one} and {other} was changed.": "{one} 与 {other} 之间的链路被改变。"
  links.many_changed:
    "{number} links were changed.": "{number} 条链路被改变。"
  timers.election:
    "election": "选举"
  timers.heartbeat:
    "heartbeat": "心跳"
  timers.check_quorum:
    "check-quorum": "法定人数检查"
  timers.transfer:
    "transfer": "移交"
  reasons.did_nothing:
    "{server} did nothing.": "{server} 什么也没做。"
  reasons.nothing_came:
    "This changed nothing.": "没有引起什么。"
  reasons.timers_by_hand:
    "Every server waits for a leader. Timers fire only by hand.": "每台服务器都在等待领导者；计时器只能手动触发。"
  reasons.timers_drawn:
    "Every server waits for a leader, each with an election timeout drawn at random (5.2).": "每台服务器都在等待领导者，各有一个随机抽取的选举超时（5.2）。"
  reasons.yes:
    "{question} Yes: {says} ({where}).": "{question}是：{says}（{where}）。"
  reasons.no:
    "{question} No: {says} ({where}).": "{question}否：{says}（{where}）。"
  reasons.value:
    "{question} {says} ({where}).": "{question}{says}（{where}）。"
  reasons.then:
    "{first} {second}": "{first}{second}"
  reasons.is_paused:
    "{server} is paused. Messages to it wait until it resumes.": "{server} 已暂停；到达的消息等它继续。"
  reasons.waits_by_hand:
    "{server} waits for a message. Its timers fire only by hand.": "{server} 等待消息；它的计时器只能手动触发。"
  reasons.waits_for_message:
    "{server} waits for a message.": "{server} 在等待消息。"
  reasons.heartbeat_due:
    "Its next heartbeat is due in {seconds} s.": "它的下一次心跳在 {seconds} 秒之后。"
  reasons.election_due:
    "Its election timer has {seconds} s left.": "它的选举计时器还剩 {seconds} 秒。"
  reasons.on_its_way:
    "{message} from {source} is on its way.": "{source} 的 {message} 正在途中。"
  reasons.waits_for_disk:
    "It waits for its disk.": "它在等待磁盘。"
  sources.dissertation:
    "dissertation {section}": "博士论文 {section}"
  phrases.and_last:
    "{others} and {last}": "{others} 和 {last}"
  phrases.and_more:
    "{others}, {next}": "{others}、{next}"
  phrases.none:
    "none": "无"
  phrases.no_server:
    "no server": "没有服务器"
  phrases.index:
    "index {index}": "索引 {index}"
  phrases.indices:
    "indices {first} to {last}": "索引 {first} 至 {last}"
  phrases.count_of_needed:
    "{count} of the {needed} needed": "{count}/{needed}"
  phrases.more_than_needed:
    "{count}, more than the {needed} needed": "{count}，多于所需的 {needed}"
  phrases.no_round_confirmed:
    "no round of heartbeats was confirmed yet": "还没有一轮心跳得到确认"
  phrases.ends_in:
    "it ends in {time}": "{time} 后到期"
  phrases.ended_ago:
    "it ended {time} ago": "{time} 前已到期"
  phrases.old_to_new:
    "{old} to {new}": "由 {old} 到 {new}"
  phrases.with_learners:
    "{voters}, learning {learners}": "{voters}，学习者 {learners}"
  phrases.as_well_as:
    "{new} as well as {old}": "{new}，以及 {old}"
  phrases.outcome_unknown:
    "that nobody knows the outcome": "没有人知道结果"
  phrases.not_the_leader:
    "that it is not the leader": "它不是领导者"
  phrases.match_index_for:
    "{leader}'s matchIndex for {follower}": "{leader} 对 {follower} 的 matchIndex"
  phrases.entry:
    "{entry} (term {term}, index {index})": "{entry}（任期 {term}，索引 {index}）"
  phrases.nothing_at:
    "nothing at index {index}": "索引 {index} 处什么也没有"
  roles.follower:
    "a follower": "跟随者"
  roles.pre_candidate:
    "a pre-candidate": "预候选人"
  roles.candidate:
    "a candidate": "候选人"
  roles.leader:
    "the leader": "领导者"

  # What the checkers say of a property that broke.
  found.keys_and_values_are:
    "keys and values": "键和值"
  found.sessions_are:
    "sessions": "会话"
  found.configuration_is:
    "configuration ({configuration})": "配置（{configuration}）"
  found.last_operation_differs:
    "{client}'s last operation is {serial} ({result}) and {other_serial} ({other_result})": "{client} 的最后操作是 {serial}（{result}）与 {other_serial}（{other_result}）"
  found.keys_differ:
    "{one:key|keys} and {other:key|keys}": "{one:key|keys} 和 {other:key|keys}"
  found.sessions_differ:
    "{one:client session|client sessions} and {other}": "{one:client session|client sessions} 和 {other}"
  found.values_differ:
    "{one} and {other} after {entry}": "{entry} 之后是 {one} 与 {other}"
  found.refused_yet_took_effect:
    "{client}'s {operation} was refused, but it took effect.": "{client} 的 {operation} 被拒绝，却生效了。"
  found.no_order_explains:
    "No order of the operations on {key} explains {client}'s {operation}{result}.": "对 {key} 的操作，没有任何次序能解释 {client} 的 {operation}{result}。"
  found.committed_without_majority:
    "{server} committed index {index}, which is on the disk of {holders}: {count} of the {needed} needed.": "{server} 提交了索引 {index}，而它在 {holders} 的磁盘上：{count} 个，需要 {needed} 个。"
  found.committed_distant_configuration:
    "{server} committed {new} at index {index}, right after {old}: two majorities might not share a server.": "{server} 在索引 {index} 提交了 {new}，紧接 {old}：两边的多数可能没有共同的服务器。"
  found.uses_old_configuration:
    "{server} uses the configuration {configuration}; the latest in its log, at index {index}, is {latest}.": "{server} 采用配置 {configuration}；它日志中最新的在索引 {index}，是 {latest}。"
  found.overlapping_changes:
    "{server} appended a configuration at index {new}, but the one at index {index} is not committed yet.": "{server} 在索引 {new} 追加了配置；索引 {index} 的那个还没有提交。"
  found.change_before_own_commit:
    "{server} appended a configuration at index {index} before it committed anything of its own term {term}. A change by an earlier leader may still take effect.": "{server} 还没有提交过自己任期 {term} 的条目，就在索引 {index} 追加了配置；早先领导者的变更仍可能生效。"
  found.leader_is_no_voter:
    "{server} leads term {term}, but is not a voter in {configuration}.": "{server} 领导任期 {term}，却不是 {configuration} 的投票者。"
  found.too_great_a_change:
    "{server} went from {old} to {new} at once: two majorities might not share a server.": "{server} 一下子从 {old} 变为 {new}：两边的多数可能没有共同的服务器。"
  found.led_without_majority:
    "{server} leads term {term} with votes from {votes}: {count} of the {needed} that it needs from {voters}.": "{server} 靠 {votes} 的选票领导任期 {term}：{count} 票，在 {voters} 中需要 {needed} 票。"
  found.vote_not_on_disk:
    "{server} told {candidate} of its vote in term {term} before that vote was on disk.": "{server} 在任期 {term} 的选票落盘之前就告诉了 {candidate}。"
  found.term_not_on_disk:
    "{server} answered {other} in term {term} before that term was on disk.": "{server} 在任期 {term} 落盘之前就在其中答复了 {other}。"
  found.own_vote_not_on_disk:
    "{server} counted its own vote in term {term} before that vote was on disk.": "{server} 在任期 {term} 的选票落盘之前就计入了自己的一票。"
  found.snapshot_not_on_disk:
    "{server} told {target} that it holds the snapshot up to {index} before that was on disk.": "{server} 在快照落盘之前就告诉 {target} 它持有至 {index} 的快照。"
  found.entry_not_on_disk:
    "{server} acknowledged index {index} to {target} before the entry was on disk.": "{server} 在条目落盘之前就向 {target} 确认了索引 {index}。"
  found.took:
    "took": "做了"
  found.installed:
    "installed": "安装了"
  found.took_it_for_a_retry:
    "treated it as a retry": "把它当成了重试"
  found.executed_it:
    "executed it": "执行了它"
  found.executed_differently:
    "At index {index}, {server} {did}, but the servers that applied it before did not.": "在索引 {index}，{server} {did}，而先前应用过它的服务器没有。"
  found.executed_twice:
    "{server} executed {client}'s operation {serial} ({operation}) twice: at index {earlier} and at index {index}.": "{server} 把 {client} 的操作 {serial}（{operation}）执行了两次：在索引 {earlier} 和索引 {index}。"
  found.read_under_old_lease:
    "{server} answered a read under its lease as leader of term {term}, while {other} leads term {led}.": "{server} 作为任期 {term} 的领导者凭租约回答了读取，而 {other} 领导任期 {led}。"
  found.elected_during_lease:
    "{server} was elected to lead term {term}, while the lease of {other} as leader of term {led} was still valid for {left}.": "{server} 当选领导任期 {term}，而 {other} 作为任期 {led} 领导者的租约还有 {left}。"
  found.not_live:
    "{property}: undisturbed since {since} s, {servers} {failed}.": "{property}：自 {since} s 起不受干扰，{servers} {failed}。"
  found.had_no_leader:
    "had no leader for {waited} ms, although {bound} ms are enough": "{waited} ms 没有领导者；{bound} ms 就该够了"
  found.did_not_all_apply:
    "did not all apply index {index} within {bound} ms after the leader had it": "没有在领导者拥有索引 {index} 之后 {bound} ms 内全部应用它"
  found.holds_another_log:
    "{server} holds {entry}, but {other} wrote a different log up to that entry.": "{server} 持有 {entry}，但 {other} 写到那里的日志不同。"
  found.wrote_another_log:
    "{server} holds {entry}, but wrote a different log up to that entry before.": "{server} 持有 {entry}，但它以前写到该条目的日志是另一份。"
  found.appended_newer_term:
    "{server} is in term {term}, but appended an entry of term {entry_term}.": "{server} 在任期 {term}，却追加了任期 {entry_term} 的条目。"
  found.terms_out_of_order:
    "{server} put {entry} after {before}.": "{server} 把 {entry} 接在 {before} 之后。"
  found.different_entries:
    "{server} and {other} hold different entries of term {term} at index {index}: {entry} and {other_entry}.": "{server} 和 {other} 在索引 {index} 持有任期 {term} 的不同条目：{entry} 与 {other_entry}。"
  found.different_predecessors:
    "{server} and {other} both hold {entry}, but behind different entries: {before} and {other_before}.": "{server} 和 {other} 都持有 {entry}，前面的条目却不同：{before} 与 {other_before}。"
  found.match_index_went_back:
    "{whose} went back from {before} to {match}.": "{whose} 从 {before} 退回到 {match}。"
  found.commit_index_too_low:
    "{server} leads term {term} and knows index {index} on {holders}, but its commitIndex is {commit}.": "{server} 领导任期 {term}，知道索引 {index} 在 {holders} 上，但它的 commitIndex 是 {commit}。"
  found.next_index_not_beyond:
    "{whose} is {match}, but nextIndex {next} is not greater.": "{whose} 是 {match}，而 nextIndex {next} 没有超过它。"
  found.match_index_beyond_log:
    "{whose} is {match}, but its own log ends at {last}.": "{whose} 是 {match}，但它自己的日志到 {last} 为止。"
  found.commit_index_went_back:
    "{server}'s commitIndex went back from {old} to {new}.": "{server} 的 commitIndex 从 {old} 退回到 {new}。"
  found.commit_index_beyond_log:
    "{server}'s commitIndex is {commit}, but its log ends at {last}.": "{server} 的 commitIndex 是 {commit}，但它的日志到 {last} 为止。"
  found.committed_old_term_by_counting:
    "{server} leads term {term} and committed index {index} of term {entry_term} by counting.": "{server} 领导任期 {term}，却用计数提交了任期 {entry_term} 的索引 {index}。"
  found.removed_committed_entry:
    "{server} removed the entry at index {index} while its commitIndex was {commit}.": "{server} 删除了索引 {index} 的条目，而它的 commitIndex 是 {commit}。"
  found.snapshot_took_commit_index_back:
    "{server}'s commitIndex went back from {commit} to {index}, where the snapshot ends.": "{server} 的 commitIndex 从 {commit} 退回到快照末尾的 {index}。"
  found.snapshot_of_unapplied:
    "{server} took a snapshot up to index {index}, but had only applied up to {applied}.": "{server} 做了至索引 {index} 的快照，却只应用到 {applied}。"
  found.applied_out_of_order:
    "{server} applied index {index} right after index {applied}.": "{server} 应用了索引 {index}，前一个却是索引 {applied}。"
  found.applied_uncommitted:
    "{server} applied index {index}, but its commitIndex is {commit}.": "{server} 应用了索引 {index}，但它的 commitIndex 是 {commit}。"
  found.stood_in_another_term:
    "{server} leads term {term}, but stood for election in term {stood}.": "{server} 领导任期 {term}，但它参选的是任期 {stood}。"
  found.term_went_back:
    "{server}'s term went back from {old} to {new}.": "{server} 的任期从 {old} 退回到 {new}。"
  found.leads_another_term:
    "{server} leads term {term}, but was elected in term {elected}.": "{server} 领导任期 {term}，但当选的是任期 {elected}。"
  found.impossible_role_change:
    "{server} went from {old} to {new} in term {term}.": "{server} 在任期 {term} 从{old}变为{new}。"
  found.disk_held_newer_term:
    "{server} restarted in term {term}, but its disk had term {durable}.": "{server} 在任期 {term} 重启；它的磁盘上曾是任期 {durable}。"
  found.states_differ:
    "{servers} applied everything up to index {index}, and their states differ: {difference}.": "{servers} 都应用到了索引 {index}，状态却不同：{difference}。"
  found.state_was_different:
    "{server} has applied everything up to index {index} before, and its state was another one: {difference}.": "{server} 以前也应用到了索引 {index}，当时的状态却不同：{difference}。"
  found.both_lead:
    "{one} and {other} both lead term {term}.": "{one} 和 {other} 都领导任期 {term}。"
  found.second_leader:
    "{server} leads term {term}, but {other} was already elected in that term.": "{server} 领导任期 {term}，而 {other} 先前已当选领导它。"
  found.leader_removed_entries:
    "{server} leads term {term} and removed {entries} from its own log.": "{server} 领导任期 {term}，却从自己的日志删除了 {entries}。"
  found.leader_lacks_committed:
    "{server} leads term {term} and lacks {entry}, which was committed in term {committed}.": "{server} 领导任期 {term}，却缺少 {entry}，它已在任期 {committed} 提交。"
  found.applied_before:
    "{server} applied {entry}, but had applied {other} there before.": "{server} 应用了 {entry}，{other} 则在它之前。"
  found.applied_another:
    "{server} applied {entry}, but {other} applied {other_entry}.": "{server} 应用了 {entry}，{other} 应用了 {other_entry}。"
  found.discarded_matching_log:
    "{server} discarded its log up to index {last} for the snapshot of index {index}, although the log has the same entry there and continues after it.": "{server} 为索引 {index} 的快照丢弃了至索引 {last} 的日志，尽管日志在那里有相同的条目，其后还有内容。"
  found.kept_conflicting_log:
    "{server} kept its log after the snapshot of index {index}, although the log has term {term} there and the snapshot has term {snapshot_term}.": "{server} 在索引 {index} 的快照之后保留了日志，那里日志是任期 {term}，快照是任期 {snapshot_term}。"
  found.snapshot_of_uncommitted:
    "{server} {did} a snapshot up to index {index}, but the log is only committed up to {committed}.": "{server} {did}至索引 {index} 的快照，而只提交到 {committed}。"
  found.snapshot_is_wrong:
    "{server} {did} a snapshot up to index {index} with the wrong {what}.": "{server} {did}至索引 {index} 的快照，其中的{what}是错的。"
  found.voted_twice:
    "{server} voted for {first} and for {second} in term {term}.": "{server} 在任期 {term} 既投给 {first}，又投给 {second}。"
  found.voted_for_another:
    "{server} leads term {term}, but its vote in that term is {vote}.": "{server} 领导任期 {term}，而它在其中的选票是 {vote}。"
  found.vote_never_given:
    "{server} leads term {term} with a vote from {voters} that was never given in that term.": "{server} 靠 {voters} 的一票领导任期 {term}，而这一票从未在该任期投出。"
  found.disk_forgot_vote:
    "{server} voted for {first} in term {term}, but its disk no longer has that vote.": "{server} 在任期 {term} 投给了 {first}，它的磁盘却忘了。"
  found.quorum_without_committed:
    "Index {index} is committed, but {servers} form a quorum without it.": "索引 {index} 已提交，而 {servers} 是没有它的法定人数。"
  found.up_to_date_without_committed:
    "{server}'s log is as up to date as {other}'s, but lacks index {index}, which {other} has committed.": "{server} 的日志与 {other} 的一样新，却缺少在后者已提交的索引 {index}。"

  # Why an intervention is impossible now.
  refused.runs_nothing_paused:
    "{server} is paused; nothing runs on it": "{server} 已暂停，上面什么也没有运行"
  refused.runs_nothing_stopped:
    "{server} is stopped; nothing runs on it": "{server} 已停止，上面什么也没有运行"
  refused.input_not_asked_for:
    "the program that plays {server} did not ask for the input {input}": "扮演 {server} 的程序没有要求输入 {input}"
  refused.no_such_server:
    "there is no {server}; the cluster has {names}": "没有 {server}；集群里有 {names}"
  refused.operation_pending:
    "{client} still waits for the answer to {operation}": "{client} 还在等 {operation} 的答复"
  refused.too_many_clients:
    "there are {clients} clients already": "已有 {clients} 个客户端"
  refused.leases_need_stickiness:
    "leases need servers that keep their leader; set leader_stickiness=on": "租约靠的是不轻易换领导者的服务器；请写 leader_stickiness=on"
  refused.disk_hangs_already:
    "{server}'s disk hangs already": "{server} 的磁盘已经没有响应"
  refused.disk_full_already:
    "{server}'s disk is full already": "{server} 的磁盘已经满了"
  refused.not_a_learner:
    "{server} is not a learner of {configuration}": "{server} 不是 {configuration} 的学习者"
  refused.not_a_member:
    "{server} is not in {configuration}": "{server} 不在 {configuration} 中"
  refused.no_leader:
    "there is no leader to ask": "没有领导者可以请求"
  refused.stopped_cannot_lead:
    "{server} is stopped; it cannot lead": "{server} 已停止，不能领导"
  refused.one_voter_at_a_time:
    "a program can only add or remove one voter at a time, and {change} is something else": "对程序只能要求增加或减少一个投票者，而 {change} 不是这样"
  refused.nothing_to_compact:
    "{server} has applied nothing after index {index}; there is nothing to compact": "{server} 在索引 {index} 之后没有应用过条目；没有可压缩的"
  refused.members_unknown:
    "{server} does not know the members yet, and a snapshot must contain them": "{server} 还不知道成员是谁，而快照必须说明这一点"
  refused.no_such_message:
    "no {message} is in flight from {source} to {target}": "没有从 {source} 到 {target} 的 {message} 在途中"
  refused.delivered_by_hand:
    "with network=manual a message waits until it is delivered by hand": "network=manual 时，消息要等人手送达"
  refused.stopped_already:
    "{server} is stopped already": "{server} 已经停止"
  refused.up_already:
    "{server} is running; only a stopped server can be restarted": "{server} 正在运行；只有停止的服务器才能重启"
  refused.up_keeps_disk:
    "{server} is running; stop it before you wipe its disk": "{server} 正在运行；先停止它，才能丢失它的磁盘"
  refused.paused_already:
    "{server} is paused already": "{server} 已经暂停"
  refused.program_has_its_rules:
    "a program plays the servers, with its own rules": "服务器由一个程序扮演，它有自己的规则"
  refused.not_paused:
    "{server} is not paused": "{server} 没有暂停"
  refused.leader_has_no_election_timer:
    "{server} is the leader; it has no election timer": "{server} 是领导者，没有选举计时器"
  refused.only_leaders_send_heartbeats:
    "{server} is {role}; only a leader sends heartbeats": "{server} 是{role}；只有领导者才发送心跳"

  # Reasons in events.
  because.not_in_configuration:
    "the configuration of index {index} is without it": "索引 {index} 的配置里没有它"
  because.no_quorum_heard:
    "it did not hear a quorum for an election timeout": "它在一个选举超时内没有听到法定人数"
  because.transfer_timed_out:
    "{target} did not take over within {timeout}": "{target} 没有在 {timeout} 之内接手"
  because.other_leader:
    "another leader of term {term} exists": "任期 {term} 有另一位领导者"
  because.recognizes_leader:
    "it recognizes the leader of term {term}": "它承认任期 {term} 的领导者"
  because.saw_term:
    "it saw term {term}": "它看到了任期 {term}"

  # The rules.
  box.survives_restart.title:
    "State": "状态"
  box.survives_restart.source:
    "Figure 2": "图 2"
  box.answers_old_leader.title:
    "AppendEntries": "AppendEntries"
  box.may_grant_vote.title:
    "RequestVote": "RequestVote"
  box.applies_until.title:
    "All servers": "所有服务器"
  box.election_timeout.title:
    "Followers and candidates": "跟随者与候选人"
  box.log_in_office.title:
    "Leaders": "领导者"
  box.effective_configuration.title:
    "Membership": "成员"
  box.effective_configuration.source:
    "6, dissertation 4": "6，博士论文 4"
  box.snapshot_due.title:
    "Snapshots": "快照"
  box.snapshot_due.source:
    "Figure 13, 7": "图 13，7"
  box.hears_candidate.title:
    "Elections in practice": "实践中的选举"
  box.knows_commit_index.title:
    "Reads": "读取"
  box.knows_commit_index.source:
    "8, dissertation 6.4": "8，博士论文 6.4"
  rule.survives_restart.title:
    "What does {node.name} remember after a restart?": "{node.name} 重启后记得什么？"
  rule.survives_restart.of_any_server:
    "What does a server remember after a restart?": "服务器重启后记得什么？"
  rule.survives_restart.source:
    "State, Figure 2": "状态，图 2"
  rule.survives_restart.says:
    "what is on disk: term {disk.current_term}, votedFor {disk.voted_for_name}, the log up to {disk.log.last_index}": "磁盘上的内容：任期 {disk.current_term}、votedFor {disk.voted_for_name}、至 {disk.log.last_index} 的日志"
  rule.may_answer.title:
    "May {node.name} send its {message.type_name} now?": "{node.name} 现在可以发送 {message.type_name} 吗？"
  rule.may_answer.of_any_server:
    "May a server send its message now?": "服务器现在可以发送消息吗？"
  rule.may_answer.source:
    "State, Figure 2: updated on stable storage before responding": "状态，图 2：答复之前先写入稳定存储"
  rule.may_answer.vote_durable.question:
    "Is everything that it decided on disk?": "它所决定的一切都已落盘吗？"
  rule.may_answer.vote_durable.yes:
    "the disk has term {node.disk.current_term}, its vote and its log": "磁盘上有任期 {node.disk.current_term}、它的选票和日志"
  rule.may_answer.vote_durable.no:
    "what it wrote last is not on disk yet, and this message waits for it": "它最后写入的内容还没有落盘，这条消息要等它"
  rule.may_answer.vote_durable.instead_1:
    "the disk still has term {node.disk.current_term}; this message waits for term {node.current_term}": "磁盘上仍是任期 {node.disk.current_term}；这条消息要等任期 {node.current_term} 落盘"
  rule.may_answer.vote_durable.instead_2:
    "votedFor {node.voted_for_name} is not on disk yet, and this message waits for it": "votedFor {node.voted_for_name} 还没有落盘，这条消息要等它"
  rule.may_answer.vote_durable.instead_3:
    "the log is on disk up to {node.durable_index} of {node.log.last_index}; this message waits for the rest": "日志只落盘到 {node.durable_index}，共 {node.log.last_index}；这条消息要等其余部分"
  rule.may_answer.log_durable.yes:
    "the log is on disk up to {node.durable_index}": "日志已落盘至 {node.durable_index}"
  rule.answers_old_leader.title:
    "Does {node.name} answer?": "{node.name} 答复吗？"
  rule.answers_old_leader.of_any_server:
    "Does a server answer?": "服务器答复吗？"
  rule.answers_old_leader.source:
    "AppendEntries, Figure 2": "AppendEntries，图 2"
  rule.answers_old_leader.always.question:
    "Must a leader of an older term learn that it is one?": "旧任期的领导者必须得知自己已过时吗？"
  rule.answers_old_leader.always.yes:
    "{node.name} is in term {node.current_term} and says so": "{node.name} 在任期 {node.current_term}，并说明这一点"
  rule.answers_old_leader.always.no:
    "{node.name} stays silent": "{node.name} 保持沉默"
  rule.accepts_entries.title:
    "Does {node.name} accept the entries?": "{node.name} 接受这些条目吗？"
  rule.accepts_entries.of_any_server:
    "Does a server accept the entries?": "服务器接受这些条目吗？"
  rule.accepts_entries.current_term.question:
    "Is the leader's term current?": "领导者的任期是当前的吗？"
  rule.accepts_entries.current_term.no:
    "{request.term} < {node.current_term}: a leader of an older term is no longer leader": "{request.term} < {node.current_term}：旧任期的领导者不再是领导者"
  rule.accepts_entries.prev_log_index.question:
    "Does the log reach prevLogIndex?": "日志到得了 prevLogIndex 吗？"
  rule.accepts_entries.prev_log_index.yes:
    "prevLogIndex {request.prev_log_index} ≤ last index {node.log.last_index}": "prevLogIndex {request.prev_log_index} ≤ 最后索引 {node.log.last_index}"
  rule.accepts_entries.prev_log_index.no:
    "prevLogIndex {request.prev_log_index} > last index {node.log.last_index}: entries are missing in between": "prevLogIndex {request.prev_log_index} > 最后索引 {node.log.last_index}：中间缺条目"
  rule.accepts_entries.prev_log_term.question:
    "Does the entry at prevLogIndex have prevLogTerm?": "prevLogIndex 处的条目有 prevLogTerm 吗？"
  rule.accepts_entries.prev_log_term.yes:
    "the entry at {request.prev_log_index} has prevLogTerm {request.prev_log_term}": "{request.prev_log_index} 处的条目属于 prevLogTerm {request.prev_log_term}"
  rule.accepts_entries.prev_log_term.no:
    "the entry at {request.prev_log_index} does not have prevLogTerm {request.prev_log_term}": "{request.prev_log_index} 处的条目不属于 prevLogTerm {request.prev_log_term}"
  rule.accepts_entries.prev_log_term.instead_1:
    "nothing comes before the first entry": "第一个条目之前什么也没有"
  rule.accepts_entries.prev_log_term.instead_2:
    "index {request.prev_log_index} is in its snapshot: it is committed, and the same everywhere": "索引 {request.prev_log_index} 在它的快照里：已提交，处处相同"
  rule.accepts_entries.prev_log_term.instead_3:
    "its log ends at {node.log.last_index}, so there is nothing to compare": "它的日志到 {node.log.last_index} 为止，没有可比较的"
  rule.vote_under_leader.title:
    "What becomes of {node.name}'s vote now that it knows the leader?": "{node.name} 知道了领导者，它的选票会怎样？"
  rule.vote_under_leader.of_any_server:
    "What becomes of a server's vote now that it knows the leader?": "服务器知道了领导者，它的选票会怎样？"
  rule.vote_under_leader.source:
    "RequestVote, Figure 2": "RequestVote，图 2"
  rule.vote_under_leader.says:
    "it stays with {node.voted_for_name}: a vote holds for the whole of term {node.current_term}": "仍归 {node.voted_for_name}：一票在整个任期 {node.current_term} 都有效"
  rule.vote_under_leader.instead_1:
    "nothing: it has not voted in term {node.current_term}": "没有变化：它在任期 {node.current_term} 还没有投票"
  rule.compares_log.title:
    "Does {node.name} compare its log with the request?": "{node.name} 把自己的日志与请求作比较吗？"
  rule.compares_log.of_any_server:
    "Does a server compare its log with the request?": "服务器把自己的日志与请求作比较吗？"
  rule.compares_log.has_entries.question:
    "Does the request bring entries?": "请求带来条目吗？"
  rule.compares_log.has_entries.yes:
    "it brings entries after index {request.prev_log_index}": "它带来索引 {request.prev_log_index} 之后的条目"
  rule.compares_log.has_entries.no:
    "it brings none: a heartbeat leaves the log as it is": "它没有带来条目：心跳不改变日志"
  rule.merged_log.title:
    "What becomes of {node.name}'s log?": "{node.name} 的日志会怎样？"
  rule.merged_log.of_any_server:
    "What becomes of a server's log?": "服务器的日志会怎样？"
  rule.merged_log.says:
    "all of it stays, and the new entries follow after index {value.keep}": "全部保留，新条目接在索引 {value.keep} 之后"
  rule.merged_log.instead_1:
    "it stays up to {value.keep}; what follows, up to {node.log.last_index}, conflicts with the new entries": "保留至 {value.keep}；其后直到 {node.log.last_index} 的部分与新条目冲突"
  rule.merged_log.instead_2:
    "all of it stays: it has the new entries already": "全部保留：新条目它已经有了"
  rule.follower_commit_index.title:
    "How far is {node.name}'s log committed?": "{node.name} 的日志提交到哪里？"
  rule.follower_commit_index.of_any_server:
    "How far is a server's log committed?": "服务器的日志提交到哪里？"
  rule.follower_commit_index.says:
    "up to {value}: leaderCommit is {request.leader_commit}, and the entries are known to be the leader's up to {request.last_index}": "至 {value}：leaderCommit 是 {request.leader_commit}，已知与领导者相同的条目至 {request.last_index}"
  rule.follower_commit_index.instead_1:
    "up to {value}, as before: leaderCommit is {request.leader_commit}": "至 {value}，和以前一样：leaderCommit 是 {request.leader_commit}"
  rule.acknowledged_index.title:
    "Up to where does {node.name} vouch for its log?": "{node.name} 担保它的日志到哪里？"
  rule.acknowledged_index.of_any_server:
    "Up to where does a server vouch for its log?": "服务器担保它的日志到哪里？"
  rule.acknowledged_index.says:
    "up to {value}, the last entry that the request speaks of; its own log ends at {node.log.last_index}": "至 {value}，请求提到的最后一个条目；它自己的日志到 {node.log.last_index} 为止"
  rule.may_grant_vote.title:
    "Does {node.name} grant its vote?": "{node.name} 投出它的选票吗？"
  rule.may_grant_vote.of_any_server:
    "Does a server grant its vote?": "服务器投出它的选票吗？"
  rule.may_grant_vote.current_term.question:
    "Is the term current?": "任期是当前的吗？"
  rule.may_grant_vote.current_term.no:
    "{request.term} < {node.current_term}: the candidate's term has passed": "{request.term} < {node.current_term}：候选人的任期已过"
  rule.may_grant_vote.one_vote.question:
    "Is the vote free?": "选票还在吗？"
  rule.may_grant_vote.one_vote.yes:
    "votedFor is empty in term {node.current_term}": "votedFor 在任期 {node.current_term} 为空"
  rule.may_grant_vote.one_vote.no:
    "voted for {node.voted_for_name} in term {node.current_term} already": "在任期 {node.current_term} 已投给 {node.voted_for_name}"
  rule.may_grant_vote.one_vote.instead_1:
    "it has voted for this very candidate in term {node.current_term}": "它在任期 {node.current_term} 投的正是这位候选人"
  rule.may_grant_vote.up_to_date.question:
    "Is the candidate's log at least as up to date?": "候选人的日志至少一样新吗？"
  rule.may_grant_vote.up_to_date.yes:
    "its last entry is (term {request.last_log_term}, index {request.last_log_index}), {node.name}'s is (term {node.log.last_term}, index {node.log.last_index})": "它最后的条目是（任期 {request.last_log_term}，索引 {request.last_log_index}），{node.name} 的是（任期 {node.log.last_term}，索引 {node.log.last_index}）"
  rule.may_grant_vote.up_to_date.no:
    "its last entry is (term {request.last_log_term}, index {request.last_log_index}), older than {node.name}'s (term {node.log.last_term}, index {node.log.last_index})": "它最后的条目是（任期 {request.last_log_term}，索引 {request.last_log_index}），旧于 {node.name} 的（任期 {node.log.last_term}，索引 {node.log.last_index}）"
  rule.restarts_timer.title:
    "Does {node.name} restart its election timer?": "{node.name} 重新开始等待领导者吗？"
  rule.restarts_timer.of_any_server:
    "Does a server restart its election timer?": "服务器重新开始等待领导者吗？"
  rule.restarts_timer.source:
    "Rules for followers, Figure 2": "跟随者的规则，图 2"
  rule.restarts_timer.granted.question:
    "Did it grant its vote?": "它投出了选票吗？"
  rule.restarts_timer.granted.yes:
    "its vote in term {node.current_term} is for this candidate": "它在任期 {node.current_term} 的选票给了这位候选人"
  rule.restarts_timer.granted.no:
    "its vote in term {node.current_term} is for {node.voted_for_name}: its election timer runs on": "它在任期 {node.current_term} 的一票投给了 {node.voted_for_name}：选举计时器继续走"
  rule.restarts_timer.granted.instead_1:
    "{node.name} leads itself": "{node.name} 自己在领导"
  rule.restarts_timer.granted.instead_2:
    "it refused: its election timer runs on": "它拒绝了：选举计时器继续走"
  rule.applies_until.title:
    "Which entries does {node.name} apply?": "{node.name} 应用哪些条目？"
  rule.applies_until.of_any_server:
    "Which entries does a server apply?": "服务器应用哪些条目？"
  rule.applies_until.source:
    "Rules for all servers, Figure 2": "所有服务器的规则，图 2"
  rule.applies_until.says:
    "up to commitIndex {value}": "至 commitIndex {value}"
  rule.applies_until.instead_1:
    "none: it knows of none that is committed": "没有：它不知道有哪个已提交"
  rule.applies_until.instead_2:
    "none: it has applied everything up to commitIndex {value}": "没有：直到 commitIndex {value} 的都已应用"
  rule.applies_next.title:
    "With which entry does {node.name} go on?": "{node.name} 接着应用哪个条目？"
  rule.applies_next.of_any_server:
    "With which entry does a server go on?": "服务器接着应用哪个条目？"
  rule.applies_next.says:
    "with {value}, and then one by one up to {until}; lastApplied was {node.last_applied}": "从 {value} 起，逐个应用到 {until}；lastApplied 原为 {node.last_applied}"
  rule.applies_next.instead_1:
    "with {value}; lastApplied was {node.last_applied}": "从 {value}；lastApplied 原为 {node.last_applied}"
  rule.may_execute.title:
    "Does {node.name} execute the command?": "{node.name} 执行这条命令吗？"
  rule.may_execute.of_any_server:
    "Does a server execute the command?": "服务器执行这条命令吗？"
  rule.may_execute.source:
    "Client interaction": "与客户端的交互"
  rule.may_execute.new_serial_number.question:
    "Is the command new to the client's session?": "对客户端的会话来说，这条命令是新的吗？"
  rule.may_execute.new_serial_number.yes:
    "{command.client_id} has not been answered serial number {command.serial_number} yet": "{command.client_id} 的序号 {command.serial_number} 还没有被答复过"
  rule.may_execute.new_serial_number.no:
    "{command.client_id}'s serial number {command.serial_number} was executed before; its answer is repeated": "{command.client_id} 的序号 {command.serial_number} 以前执行过；重复它的答复"
  rule.may_execute.new_serial_number.instead_1:
    "it was in the log when the cluster began": "集群开始时它就在日志里"
  rule.may_execute.new_serial_number.instead_2:
    "{command.client_id} no longer waits for serial number {command.serial_number}": "{command.client_id} 已不再等待序列号 {command.serial_number}"
  rule.forgets_sessions.title:
    "Which clients does {node.name} forget?": "{node.name} 忘掉哪些客户端？"
  rule.forgets_sessions.of_any_server:
    "Which clients does a server forget?": "服务器忘掉哪些客户端？"
  rule.forgets_sessions.says:
    "{value}: no session ends, for all replicas must forget at the same point of the log or not at all": "{value}：没有会话结束，因为所有副本要么在日志的同一处忘掉，要么都不忘"
  rule.observed_term.title:
    "Which term is {node.name} in now?": "{node.name} 现在在哪个任期？"
  rule.observed_term.of_any_server:
    "Which term is a server in now?": "服务器现在在哪个任期？"
  rule.observed_term.says:
    "{value}: {message.type_name} says {message.term}, {node.name} was in {node.current_term}": "{value}：{message.type_name} 说是 {message.term}，{node.name} 原在 {node.current_term}"
  rule.vote_in_new_term.title:
    "What becomes of {node.name}'s vote in the new term?": "{node.name} 的选票在新任期里怎样？"
  rule.vote_in_new_term.of_any_server:
    "What becomes of a server's vote in the new term?": "服务器的选票在新任期里怎样？"
  rule.vote_in_new_term.says:
    "it is free again: the one for {node.voted_for_name} was for term {node.current_term}": "又空出来了：投给 {node.voted_for_name} 的那一票属于任期 {node.current_term}"
  rule.vote_in_new_term.instead_1:
    "it is free: a new term brings a new vote": "是空的：新的任期带来新的选票"
  rule.steps_down.title:
    "Is {node.name} a follower from now on?": "{node.name} 从现在起是跟随者吗？"
  rule.steps_down.of_any_server:
    "Is a server a follower from now on?": "服务器从现在起是跟随者吗？"
  rule.steps_down.newer_term.question:
    "Has a newer term begun?": "有更新的任期开始了吗？"
  rule.election_timeout.title:
    "How long does {node.name} wait for a leader?": "{node.name} 等待领导者多久？"
  rule.election_timeout.of_any_server:
    "How long does a server wait for a leader?": "服务器等待领导者多久？"
  rule.election_timeout.says:
    "somewhere within {value} µs, drawn again each time, so that rivals rarely rise together": "{value} µs 之间的某个时长，每次重新抽取，使对手很少同时起来"
  rule.may_campaign.title:
    "May {node.name} stand for election?": "{node.name} 可以参选吗？"
  rule.may_campaign.of_any_server:
    "May a server stand for election?": "服务器可以参选吗？"
  rule.may_campaign.timer_ran_out.question:
    "Is it time to stand?": "到参选的时候了吗？"
  rule.may_campaign.timer_ran_out.yes:
    "its election timer ran out": "它的选举计时器到时了"
  rule.may_campaign.timer_ran_out.no:
    "{node.name} leads term {node.current_term} itself": "{node.name} 自己在领导任期 {node.current_term}"
  rule.may_campaign.timer_ran_out.instead_1:
    "somebody let its election timer run out": "有人让它的选举计时器到时"
  rule.may_campaign.timer_ran_out.instead_2:
    "the leader hands over to it": "领导者把职位移交给它"
  rule.may_campaign.voter.question:
    "Does its configuration let it stand?": "它的配置允许它参选吗？"
  rule.may_campaign.voter.yes:
    "its configuration is {node.configuration.words}": "它的配置是 {node.configuration.words}"
  rule.may_campaign.voter.no:
    "its configuration is {node.configuration.words}, and {node.name} does not vote in it": "它的配置是 {node.configuration.words}，{node.name} 在其中不投票"
  rule.may_campaign.voter.instead_1:
    "it does not know yet who the members are": "它还不知道成员有谁"
  rule.may_campaign.voter.instead_2:
    "{node.configuration.words}, its latest, is without it, but may not be committed yet": "它最新的配置 {node.configuration.words} 里没有它，但可能尚未提交"
  rule.candidate_vote.title:
    "For whom does {node.name} vote in its own election?": "{node.name} 在自己的选举中投给谁？"
  rule.candidate_vote.of_any_server:
    "For whom does a server vote in its own election?": "服务器在自己的选举中投给谁？"
  rule.candidate_vote.source:
    "Rules for candidates, Figure 2": "候选人的规则，图 2"
  rule.candidate_vote.says:
    "for itself: that is its one vote in term {node.current_term}": "投给自己：这是它在任期 {node.current_term} 的唯一一票"
  rule.counts_own_vote.title:
    "Does {node.name} count its own vote?": "{node.name} 计入自己的一票吗？"
  rule.counts_own_vote.of_any_server:
    "Does a server count its own vote?": "服务器计入自己的一票吗？"
  rule.counts_own_vote.once.question:
    "Is it not counted yet?": "它还没有被计入吗？"
  rule.counts_own_vote.once.yes:
    "votes so far: {node.voters_so_far}": "至今的选票：{node.voters_so_far}"
  rule.counts_own_vote.once.instead_1:
    "no vote was counted before": "此前没有计入任何选票"
  rule.counts_own_vote.durable.yes:
    "term {node.disk.current_term} and the vote are on disk": "任期 {node.disk.current_term} 和选票已落盘"
  rule.counts_own_vote.durable.no:
    "what it wrote last is not on disk yet, and its own vote waits for it": "它最后写入的内容还没有落盘，它自己的一票要等它"
  rule.counts_own_vote.durable.instead_1:
    "the disk still has term {node.disk.current_term}; its own vote waits for term {node.current_term}": "磁盘上仍是任期 {node.disk.current_term}；它自己的一票要等任期 {node.current_term} 落盘"
  rule.counts_own_vote.durable.instead_2:
    "votedFor {node.voted_for_name} is not on disk yet, and its own vote waits for it": "votedFor {node.voted_for_name} 还没有落盘，它自己的一票要等它"
  rule.counts_own_vote.durable.instead_3:
    "the log is on disk up to {node.durable_index} of {node.log.last_index}; its own vote waits for the rest": "日志只落盘到 {node.durable_index}，共 {node.log.last_index}；它自己的一票要等其余部分"
  rule.counts_vote.title:
    "Does {node.name} count the vote?": "{node.name} 计入这一票吗？"
  rule.counts_vote.of_any_server:
    "Does a server count the vote?": "服务器计入这一票吗？"
  rule.counts_vote.candidate.question:
    "Is it still a candidate?": "它还是候选人吗？"
  rule.counts_vote.candidate.yes:
    "{node.name} is a candidate in term {node.current_term}": "{node.name} 在任期 {node.current_term} 是候选人"
  rule.counts_vote.candidate.no:
    "{node.name} is {node.role_words} in term {node.current_term}": "{node.name} 在任期 {node.current_term} 是{node.role_words}"
  rule.counts_vote.same_term.question:
    "Was the vote given in this term?": "这一票是本任期投的吗？"
  rule.counts_vote.same_term.no:
    "{reply.term} ≠ {node.current_term}: a vote holds for one term only": "{reply.term} ≠ {node.current_term}：一票只在一个任期有效"
  rule.counts_vote.granted.question:
    "Was it granted?": "同意了吗？"
  rule.counts_vote.granted.yes:
    "it was": "同意了"
  rule.counts_vote.granted.no:
    "it was refused": "拒绝了"
  rule.counts_vote.once.no:
    "votes so far: {node.voters_so_far}; the same voter does not count twice": "至今的选票：{node.voters_so_far}；同一个投票者不算两次"
  rule.quorum.title:
    "How many of the voters are enough?": "多少投票者才够？"
  rule.quorum.says:
    "{value}, so that any two such groups share a server": "{value} 个，使任意两组都有一台共同的服务器"
  rule.wins_election.title:
    "Does {node.name} win term {tally.subject}?": "{node.name} 赢得任期 {tally.subject} 吗？"
  rule.wins_election.of_any_server:
    "Does a server win the term?": "服务器赢得这个任期吗？"
  rule.wins_election.majority.question:
    "Did enough of the voters say yes?": "有足够多的投票者同意吗？"
  rule.log_in_office.title:
    "How much of its log does {node.name} keep as leader?": "{node.name} 当选后保留多少日志？"
  rule.log_in_office.of_any_server:
    "How much of its log does a server keep as leader?": "服务器当选后保留多少日志？"
  rule.log_in_office.source:
    "Rules for leaders, Figure 2": "领导者的规则，图 2"
  rule.log_in_office.says:
    "all of it, up to {value}: a leader never removes entries, it only appends": "全部，至 {value}：领导者从不删除条目，只追加"
  rule.log_in_office.instead_1:
    "there is nothing in it yet": "里面还什么都没有"
  rule.accepts_command.title:
    "Does {node.name} take the command?": "{node.name} 接受这条命令吗？"
  rule.accepts_command.of_any_server:
    "Does a server take the command?": "服务器接受这条命令吗？"
  rule.accepts_command.leads.question:
    "Is it the leader?": "它是领导者吗？"
  rule.accepts_command.leads.yes:
    "{node.name} leads term {node.current_term}": "{node.name} 领导任期 {node.current_term}"
  rule.accepts_command.leads.no:
    "{node.name} is {node.role_words}; only a leader takes commands": "{node.name} 是{node.role_words}；只有领导者才接受命令"
  rule.accepts_command.in_office.question:
    "Is it staying in office?": "它会留任吗？"
  rule.accepts_command.in_office.yes:
    "no transfer of leadership is under way": "没有移交领导权在进行"
  rule.accepts_command.in_office.no:
    "{node.name} is handing leadership over; a command taken now would hold the new leader up": "{node.name} 正在移交领导权；现在接受命令会拖住新的领导者"
  rule.match_index_in_office.title:
    "What does {node.name} know of a follower's log when it takes office?": "{node.name} 上任时对跟随者的日志知道什么？"
  rule.match_index_in_office.of_any_server:
    "What does a server know of a follower's log when it takes office?": "服务器上任时对跟随者的日志知道什么？"
  rule.match_index_in_office.source:
    "State on leaders, Figure 2": "领导者的状态，图 2"
  rule.match_index_in_office.says:
    "nothing: matchIndex begins at {value}, reinitialized after each election": "什么也不知道：matchIndex 从 {value} 开始，每次选举后重置"
  rule.heartbeat_after.title:
    "After which index does a heartbeat ask while the window is full?": "窗口已满时，心跳从哪个索引之后询问？"
  rule.heartbeat_after.says:
    "after {value}, the last entry sent: should something have been lost, the follower will say so": "在 {value} 之后，即最后发送的条目：要是丢了什么，跟随者会说"
  rule.sends_heartbeat_first.title:
    "Does {node.name} send its heartbeat although its disk has not written everything?": "{node.name} 的磁盘还没有写完，它照样发送心跳吗？"
  rule.sends_heartbeat_first.of_any_server:
    "Does a server send its heartbeat although its disk has not written everything?": "服务器的磁盘还没有写完，它照样发送心跳吗？"
  rule.sends_heartbeat_first.term_written.question:
    "Is its term on disk?": "它的任期已经落盘了吗？"
  rule.sends_heartbeat_first.term_written.yes:
    "term {node.current_term} is on disk, and a heartbeat without entries says nothing else; entries after index {node.durable_index} wait until they are written": "任期 {node.current_term} 已落盘，不带条目的心跳也只说明这一点；索引 {node.durable_index} 之后的条目要等写完才发送"
  rule.sends_heartbeat_first.term_written.no:
    "the disk still has term {node.disk.current_term}": "磁盘上仍是任期 {node.disk.current_term}"
  rule.match_index_when_sent.title:
    "Does sending prove anything?": "发送能证明什么吗？"
  rule.match_index_when_sent.says:
    "no: matchIndex stays {value} until the follower answers": "不能：在跟随者答复之前，matchIndex 仍是 {value}"
  rule.counts_as_match.title:
    "Does {node.name} take the answer for a match?": "{node.name} 把这个答复当作匹配吗？"
  rule.counts_as_match.of_any_server:
    "Does a server take the answer for a match?": "服务器把这个答复当作匹配吗？"
  rule.counts_as_match.leads.question:
    "Does it still lead?": "它还在领导吗？"
  rule.counts_as_match.leads.no:
    "{node.name} is {node.role_words}": "{node.name} 是{node.role_words}"
  rule.counts_as_match.member.question:
    "Is the follower still a member?": "跟随者还是成员吗？"
  rule.counts_as_match.member.yes:
    "it is": "是的"
  rule.counts_as_match.member.no:
    "{node.name} does not replicate to {reply.source_name} any more": "{node.name} 不再向 {reply.source_name} 复制"
  rule.counts_as_match.same_term.question:
    "Is the answer of this term?": "这个答复属于本任期吗？"
  rule.counts_as_match.same_term.no:
    "{reply.term} ≠ {node.current_term}: it speaks of a log that may be gone": "{reply.term} ≠ {node.current_term}：它说的日志可能已不存在"
  rule.counts_as_match.success.question:
    "Were the entries accepted?": "条目被接受了吗？"
  rule.counts_as_match.success.yes:
    "accepted up to {reply.match_index}": "已接受至 {reply.match_index}"
  rule.counts_as_match.success.no:
    "the follower did not have the leader's entry at index {reply.prev_log_index}": "跟随者在索引 {reply.prev_log_index} 处没有领导者的条目"
  rule.heeds_refusal.title:
    "Does {node.name} go back in the log for {refused.follower}?": "{node.name} 会为 {refused.follower} 在日志中后退吗？"
  rule.heeds_refusal.of_any_server:
    "Does a server go back in the log for another server?": "服务器会为另一台服务器在日志中后退吗？"
  rule.heeds_refusal.sends_entries.question:
    "Does it send entries?": "它发送的是条目吗？"
  rule.heeds_refusal.sends_entries.yes:
    "no snapshot is on its way to {refused.follower}": "没有快照正在发往 {refused.follower}"
  rule.heeds_refusal.sends_entries.no:
    "a snapshot is on its way to {refused.follower}": "一份快照正在发往 {refused.follower}"
  rule.heeds_refusal.news.question:
    "Does the refusal say anything new?": "这次拒绝有什么新消息吗？"
  rule.heeds_refusal.news.yes:
    "{refused.follower} does not have the leader's entry at index {refused.reply.prev_log_index}": "{refused.follower} 在索引 {refused.reply.prev_log_index} 处没有领导者的条目"
  rule.heeds_refusal.news.no:
    "{node.name} has asked {refused.follower} after another index since, and waits for that answer": "此后 {node.name} 已向 {refused.follower} 询问另一个索引，正在等那个答复"
  rule.heeds_refusal.news.instead_1:
    "{refused.follower} has acknowledged index {refused.progress.match_index}. Either this refusal is late, or {refused.follower} has lost its disk: then remove {refused.follower} and add it again": "{refused.follower} 已确认过索引 {refused.progress.match_index}。要么这次拒绝来迟了，要么 {refused.follower} 丢失了磁盘：那就移除 {refused.follower}，再重新加入"
  rule.match_index.title:
    "How far does the follower's log match?": "跟随者的日志匹配到哪里？"
  rule.match_index.says:
    "{value}: the answer vouches for {reply.match_index}, and what once matched stays matched": "{value}：答复担保到 {reply.match_index}，匹配过的仍然匹配"
  rule.next_index_after_success.title:
    "From where does {node.name} go on?": "{node.name} 从哪里继续？"
  rule.next_index_after_success.of_any_server:
    "From where does a server go on?": "服务器从哪里继续？"
  rule.next_index_after_success.says:
    "from {value}: after what was sent, and never at or before matchIndex": "从 {value} 起：在已发送的之后，绝不在 matchIndex 或其前"
  rule.next_index_after_conflict.title:
    "From where does {node.name} try again?": "{node.name} 从哪里再试？"
  rule.next_index_after_conflict.of_any_server:
    "From where does a server try again?": "服务器从哪里再试？"
  rule.next_index_after_conflict.says:
    "from {value}: the follower's entry at {reply.prev_log_index} is of term {reply.conflict_term}, and there that term begins at {reply.conflict_index}": "从 {value} 开始：跟随者在 {reply.prev_log_index} 处的条目属于任期 {reply.conflict_term}，该任期在那里始于 {reply.conflict_index}"
  rule.next_index_after_conflict.instead_1:
    "right after matchIndex, up to which the follower has acknowledged everything. Either this refusal is late, or the follower has lost its disk: then remove it and add it again": "紧接 matchIndex 之后，跟随者已确认到那里。要么这次拒绝来迟了，要么跟随者丢失了磁盘：那就移除它，再重新加入"
  rule.next_index_after_conflict.instead_2:
    "from {value}: the follower's log ends before index {reply.prev_log_index}": "从 {value} 开始：跟随者的日志在索引 {reply.prev_log_index} 之前就结束了"
  rule.own_match_index.title:
    "How far does {node.name} count itself?": "{node.name} 把自己算到哪里？"
  rule.own_match_index.of_any_server:
    "How far does a server count itself?": "服务器把自己算到哪里？"
  rule.own_match_index.says:
    "up to {value}, what is on its own disk; its log ends at {node.log.last_index}": "至 {value}，即它自己磁盘上的；它的日志到 {node.log.last_index} 为止"
  rule.may_commit.title:
    "May {node.name} commit index {tally.subject}?": "{node.name} 可以提交索引 {tally.subject} 吗？"
  rule.may_commit.of_any_server:
    "May a server commit the index?": "服务器可以提交这个索引吗？"
  rule.may_commit.majority.question:
    "Do enough of the voters hold it?": "有足够多的投票者持有它吗？"
  rule.may_commit.majority.yes:
    "index {tally.subject} is on {tally.words}: {tally.who}": "持有索引 {tally.subject} 的有 {tally.words}：{tally.who}"
  rule.may_commit.own_term.question:
    "Is the entry of the leader's own term?": "这个条目属于领导者自己的任期吗？"
  rule.may_commit.own_term.yes:
    "it is of term {node.current_term}": "它属于任期 {node.current_term}"
  rule.may_commit.own_term.no:
    "it is of a term before {node.current_term}: it commits together with the first entry of this term": "它属于 {node.current_term} 之前的任期：要与本任期的第一个条目一起提交"
  rule.outcome_without_office.title:
    "What does {node.name} tell a client that waits while it stops leading?": "{node.name} 不再领导时，对等待的客户端说什么？"
  rule.outcome_without_office.of_any_server:
    "What does a server tell a client that waits while it stops leading?": "服务器不再领导时，对等待的客户端说什么？"
  rule.outcome_without_office.says:
    "{value}: the entry of {command.words} may still be committed by another leader": "{value}：{command.words} 的条目仍可能被另一位领导者提交"
  rule.effective_configuration.title:
    "Which configuration does {node.name} use?": "{node.name} 采用哪个配置？"
  rule.effective_configuration.of_any_server:
    "Which configuration does a server use?": "服务器采用哪个配置？"
  rule.effective_configuration.says:
    "the latest in its log, committed or not: that of index {node.configuration_index}": "日志中最新的，不论提交与否：索引 {node.configuration_index} 的那个"
  rule.effective_configuration.instead_1:
    "the one that it began with": "它一开始的那个"
  rule.effective_configuration.instead_2:
    "that of its snapshot": "它快照里的那个"
  rule.configurations_after_truncation.title:
    "Which configurations does {node.name} keep?": "{node.name} 保留哪些配置？"
  rule.configurations_after_truncation.of_any_server:
    "Which configurations does a server keep?": "服务器保留哪些配置？"
  rule.configurations_after_truncation.says:
    "those up to index {keep}; an entry that is removed takes its configuration with it": "至索引 {keep} 的那些；条目被删除，它的配置也随之消失"
  rule.majorities.title:
    "Which groups of voters must each give a majority?": "哪几组投票者必须各自形成多数？"
  rule.majorities.says:
    "{value}: while the configuration is joint, the new voters and the old ones, each by themselves": "{value}：配置处于联合状态时，新投票者与旧投票者各自计算"
  rule.counted_servers.title:
    "Who counts in this majority?": "这个多数里算上谁？"
  rule.counted_servers.says:
    "{value}: the voters; {node.name} is not one of them and does not count itself": "{value}：投票者；{node.name} 不在其中，不算上自己"
  rule.may_change_membership.title:
    "May {node.name} change the membership?": "{node.name} 可以变更成员吗？"
  rule.may_change_membership.of_any_server:
    "May a server change the membership?": "服务器可以变更成员吗？"
  rule.may_change_membership.leads.no:
    "{node.name} is {node.role_words}; only a leader changes the membership": "{node.name} 是{node.role_words}；只有领导者才更改成员"
  rule.may_change_membership.in_office.no:
    "{node.name} is handing leadership over": "{node.name} 正在移交领导权"
  rule.may_change_membership.own_term_committed.question:
    "Has it committed an entry of its own term?": "它提交过自己任期的条目吗？"
  rule.may_change_membership.own_term_committed.citation:
    "raft-dev 2015": "raft-dev 2015"
  rule.may_change_membership.own_term_committed.yes:
    "the last committed entry is of term {node.current_term}": "最后提交的条目属于任期 {node.current_term}"
  rule.may_change_membership.own_term_committed.no:
    "nothing of term {node.current_term} is committed yet: an earlier leader's change may still come through": "任期 {node.current_term} 还什么都没有提交：更早领导者的变更仍可能生效"
  rule.may_change_membership.none_pending.question:
    "Is the change before it finished?": "上一次变更完成了吗？"
  rule.may_change_membership.none_pending.yes:
    "the configuration of index {node.configuration_index} is committed": "索引 {node.configuration_index} 的配置已提交"
  rule.may_change_membership.none_pending.no:
    "the configuration of index {node.configuration_index} is still pending ({node.configuration.words}); commitIndex is {node.commit_index}": "索引 {node.configuration_index} 的配置仍未提交（{node.configuration.words}）；commitIndex 是 {node.commit_index}"
  rule.may_change_membership.none_pending.instead_1:
    "the configuration is still joint ({node.configuration.words})": "配置仍处于联合状态（{node.configuration.words}）"
  rule.may_change_membership.something_changes.question:
    "Does it change anything?": "它会改变什么吗？"
  rule.may_change_membership.something_changes.yes:
    "the configuration is {node.configuration.words}": "配置是 {node.configuration.words}"
  rule.may_change_membership.something_changes.no:
    "to {change.words} changes nothing; the configuration is {node.configuration.words}": "变为 {change.words} 什么也不改变；配置是 {node.configuration.words}"
  rule.may_change_membership.somebody_votes.question:
    "Does a voter remain?": "还剩下投票者吗？"
  rule.may_change_membership.somebody_votes.no:
    "nobody would be left to vote; the configuration is {node.configuration.words}": "那样就没有人投票了；配置是 {node.configuration.words}"
  rule.may_change_membership.caught_up.question:
    "Have new voters caught up?": "新的投票者跟上了吗？"
  rule.may_change_membership.caught_up.yes:
    "its matchIndex has reached commitIndex {node.commit_index}; the dissertation counts rounds instead": "它的 matchIndex 已达到领导者的 commitIndex {node.commit_index}；博士论文则数轮次"
  rule.may_change_membership.caught_up.no:
    "its matchIndex is below the leader's commitIndex {node.commit_index}: as a voter it would hold up commits": "它的 matchIndex 小于领导者的 commitIndex {node.commit_index}：作为投票者它会拖住提交"
  rule.may_change_membership.caught_up.instead_1:
    "not asked here: they count at once; in the dissertation they first catch up": "这里不问：它们立即计入；在博士论文中，它们先跟上进度"
  rule.next_configuration.title:
    "Which configuration does {node.name} append?": "{node.name} 追加哪个配置？"
  rule.next_configuration.of_any_server:
    "Which configuration does a server append?": "服务器追加哪个配置？"
  rule.leaves_joint.title:
    "Does {node.name} append C_new?": "{node.name} 追加 C_new 吗？"
  rule.leaves_joint.of_any_server:
    "Does a server append C_new?": "服务器追加 C_new 吗？"
  rule.leaves_joint.joint_committed.question:
    "Is C_old,new committed?": "C_old,new 提交了吗？"
  rule.leaves_joint.joint_committed.yes:
    "its index {joint.index} ≤ commitIndex {node.commit_index}": "它的索引 {joint.index} ≤ commitIndex {node.commit_index}"
  rule.leaves_joint.joint_committed.no:
    "its index {joint.index} > commitIndex {node.commit_index}: the old voters could still decide alone": "它的索引 {joint.index} > commitIndex {node.commit_index}：旧的投票者还可能独自决定"
  rule.leaves_joint.once.question:
    "Has it not been appended yet?": "还没有追加过吗？"
  rule.leaves_joint.once.yes:
    "C_old,new at index {joint.index} is the latest configuration": "索引 {joint.index} 的 C_old,new 是最新的配置"
  rule.leaves_joint.once.no:
    "the configuration of index {node.configuration_index} follows already": "索引 {node.configuration_index} 的配置已接在其后"
  rule.leaves_office.title:
    "Does {node.name} step down, because it is not a voter any more?": "{node.name} 因为不再是投票者而退下吗？"
  rule.leaves_office.of_any_server:
    "Does a server step down, because it is not a voter any more?": "服务器因为不再是投票者而退下吗？"
  rule.leaves_office.removed.question:
    "Is it out of the configuration?": "它不在配置中了吗？"
  rule.leaves_office.removed.yes:
    "the configuration is {placed.configuration.words}": "配置是 {placed.configuration.words}"
  rule.leaves_office.committed.question:
    "Is that configuration committed?": "那个配置提交了吗？"
  rule.leaves_office.committed.yes:
    "its index {placed.index} ≤ commitIndex {node.commit_index}": "它的索引 {placed.index} ≤ commitIndex {node.commit_index}"
  rule.leaves_office.committed.no:
    "its index {placed.index} > commitIndex {node.commit_index}: until then nobody else may be able to lead": "它的索引 {placed.index} > commitIndex {node.commit_index}：在此之前可能没有别人能领导"
  rule.snapshot_due.title:
    "Does {node.name} take a snapshot?": "{node.name} 做快照吗？"
  rule.snapshot_due.of_any_server:
    "Does a server take a snapshot?": "服务器做快照吗？"
  rule.snapshot_due.enough_applied.question:
    "Were enough entries applied since the last one?": "自上次以来应用了足够多的条目吗？"
  rule.snapshot_index.title:
    "Up to which index does the snapshot of {node.name} reach?": "{node.name} 的快照到哪个索引？"
  rule.snapshot_index.of_any_server:
    "Up to which index does the snapshot of a server reach?": "服务器的快照到哪个索引？"
  rule.snapshot_index.says:
    "up to {value}: what is applied is committed, and in the state; the log ends at {node.log.last_index}": "至 {value}：已应用的就是已提交的，并在状态中；日志到 {node.log.last_index} 为止"
  rule.snapshot_contents.title:
    "What is in the snapshot of {node.name}?": "{node.name} 的快照里有什么？"
  rule.snapshot_contents.of_any_server:
    "What is in the snapshot of a server?": "服务器的快照里有什么？"
  rule.snapshot_contents.says:
    "keys, values, the sessions of the clients and the configuration {value.configuration.words}, as of index {index}": "截至索引 {index} 的键、值、客户端的会话和配置 {value.configuration.words}"
  rule.needs_snapshot.title:
    "Does {node.name} have to send its snapshot?": "{node.name} 必须发送快照吗？"
  rule.needs_snapshot.of_any_server:
    "Does a server have to send its snapshot?": "服务器必须发送快照吗？"
  rule.needs_snapshot.source:
    "InstallSnapshot, Figure 13": "InstallSnapshot，图 13"
  rule.needs_snapshot.discarded.question:
    "Is the entry before the next one discarded?": "下一个条目之前的条目被丢弃了吗？"
  rule.needs_snapshot.discarded.yes:
    "prevLogIndex would be {prev}, and the log begins after {node.log.base_index}": "prevLogIndex 会是 {prev}，而日志从 {node.log.base_index} 之后开始"
  rule.needs_snapshot.discarded.no:
    "prevLogIndex {prev} is still known; the log begins after {node.log.base_index}": "prevLogIndex {prev} 仍是已知的；日志从 {node.log.base_index} 之后开始"
  rule.accepts_chunk.title:
    "Does {node.name} store the chunk?": "{node.name} 存下这一块吗？"
  rule.accepts_chunk.of_any_server:
    "Does a server store the chunk?": "服务器存下这一块吗？"
  rule.accepts_chunk.same_snapshot.question:
    "Does it belong to the snapshot that is being received?": "它属于正在接收的快照吗？"
  rule.accepts_chunk.same_snapshot.yes:
    "the snapshot up to {request.last_included_index} of term {request.last_included_term}": "任期 {request.last_included_term}、至 {request.last_included_index} 的快照"
  rule.accepts_chunk.same_snapshot.no:
    "a chunk of another snapshot was stored before; this one is up to {request.last_included_index}": "之前存下的是另一份快照的块；这一块属于至 {request.last_included_index} 的快照"
  rule.accepts_chunk.same_snapshot.instead_1:
    "this chunk begins at offset {request.offset}, and none came before it": "这一块从偏移 {request.offset} 开始，在它之前没有收到过"
  rule.accepts_chunk.offset.question:
    "Does it begin where the last one ended?": "它接着上一块的末尾吗？"
  rule.accepts_chunk.offset.yes:
    "at offset {request.offset}": "从偏移 {request.offset} 起"
  rule.accepts_chunk.offset.no:
    "it begins at offset {request.offset}; something is missing, or it was stored before": "它从偏移 {request.offset} 开始；中间缺了什么，或早已存下"
  rule.installs_snapshot.title:
    "Does {node.name} take the snapshot over?": "{node.name} 采用这份快照吗？"
  rule.installs_snapshot.of_any_server:
    "Does a server take the snapshot over?": "服务器采用这份快照吗？"
  rule.installs_snapshot.ahead.question:
    "Does it tell anything new?": "它带来新内容吗？"
  rule.installs_snapshot.ahead.yes:
    "it reaches to {request.last_included_index}, commitIndex is {node.commit_index}": "它到 {request.last_included_index}，commitIndex 是 {node.commit_index}"
  rule.installs_snapshot.ahead.no:
    "it reaches to {request.last_included_index}, and commitIndex is {node.commit_index}: to install it would turn the state back": "它到 {request.last_included_index}，而 commitIndex 是 {node.commit_index}：安装它会让状态倒退"
  rule.installs_snapshot.ahead.instead_1:
    "it reaches to {request.last_included_index}, and commitIndex is there already": "它到 {request.last_included_index}，而 commitIndex 已经在那里"
  rule.retains_entries.title:
    "Does {node.name} keep its log after the snapshot?": "{node.name} 保留快照之后的日志吗？"
  rule.retains_entries.of_any_server:
    "Does a server keep its log after the snapshot?": "服务器保留快照之后的日志吗？"
  rule.retains_entries.same_entry.question:
    "Does the log hold the snapshot's last entry?": "日志中有快照的最后一个条目吗？"
  rule.retains_entries.same_entry.yes:
    "index {request.last_included_index} has term {request.last_included_term} in both: what follows is kept": "索引 {request.last_included_index} 在两边都属于任期 {request.last_included_term}：其后的保留"
  rule.retains_entries.same_entry.no:
    "index {request.last_included_index} of term {request.last_included_term} is not in it, so the log goes": "任期 {request.last_included_term} 的索引 {request.last_included_index} 不在其中，所以日志删掉"
  rule.term_after_snapshot.title:
    "Which term is {node.name} in after the snapshot?": "采用快照后，{node.name} 在哪个任期？"
  rule.term_after_snapshot.of_any_server:
    "Which term is a server in after the snapshot?": "采用快照后，服务器在哪个任期？"
  rule.term_after_snapshot.says:
    "still in {value}; the snapshot's last entry is of term {request.last_included_term}": "仍在 {value}；快照的最后一个条目属于任期 {request.last_included_term}"
  rule.leaves_snapshot_mode.title:
    "Does {node.name} go back to sending entries?": "{node.name} 改回发送条目吗？"
  rule.leaves_snapshot_mode.of_any_server:
    "Does a server go back to sending entries?": "服务器改回发送条目吗？"
  rule.leaves_snapshot_mode.installed.question:
    "Does the follower hold the snapshot?": "跟随者已有这份快照吗？"
  rule.leaves_snapshot_mode.installed.yes:
    "everything up to {reply.last_included_index}": "直到 {reply.last_included_index} 的全部"
  rule.leaves_snapshot_mode.installed.no:
    "it wants the chunk at offset {reply.next_offset}": "它要偏移 {reply.next_offset} 处的那一块"
  rule.hears_candidate.title:
    "Does {node.name} look at the request for a vote?": "{node.name} 理会这个投票请求吗？"
  rule.hears_candidate.of_any_server:
    "Does a server look at the request for a vote?": "服务器理会投票请求吗？"
  rule.hears_candidate.leader_gone.question:
    "Is its leader gone, or does the leader itself want the election?": "它的领导者不在了，还是领导者自己要这次选举？"
  rule.hears_candidate.leader_gone.yes:
    "it heard no leader for {approach.silence}, and the minimum election timeout is {approach.timeout}": "它已有 {approach.silence} 没有听到领导者，最短选举超时是 {approach.timeout}"
  rule.hears_candidate.leader_gone.no:
    "it heard its leader {approach.silence} ago, and the minimum election timeout is {approach.timeout}": "它在 {approach.silence} 前听到过领导者，最短选举超时是 {approach.timeout}"
  rule.hears_candidate.leader_gone.instead_1:
    "the leader hands over, and wants it": "领导者正在移交，是它自己要的"
  rule.hears_candidate.leader_gone.instead_2:
    "it has not heard a leader yet": "它还没有听到过领导者"
  rule.answers_pre_vote.always.question:
    "Must the other learn of a newer term, if there is one?": "如果有更新的任期，必须让对方得知吗？"
  rule.may_grant_pre_vote.title:
    "Would {node.name} vote for it?": "{node.name} 会投票给它吗？"
  rule.may_grant_pre_vote.of_any_server:
    "Would a server vote for it?": "服务器会投票给它吗？"
  rule.may_grant_pre_vote.newer_term.question:
    "Would it stand in a newer term?": "它会在更新的任期参选吗？"
  rule.may_grant_pre_vote.leader_gone.question:
    "Has it lost its leader as well?": "它也失去了领导者吗？"
  rule.may_grant_pre_vote.up_to_date.question:
    "Is the log of the other at least as up to date?": "对方的日志至少一样新吗？"
  rule.may_grant_pre_vote.up_to_date.yes:
    "its last entry is (term {approach.request.last_log_term}, index {approach.request.last_log_index}), {node.name}'s is (term {node.log.last_term}, index {node.log.last_index})": "它最后的条目是（任期 {approach.request.last_log_term}，索引 {approach.request.last_log_index}），{node.name} 的是（任期 {node.log.last_term}，索引 {node.log.last_index}）"
  rule.may_grant_pre_vote.up_to_date.no:
    "its last entry is (term {approach.request.last_log_term}, index {approach.request.last_log_index}), older than {node.name}'s (term {node.log.last_term}, index {node.log.last_index})": "它最后的条目是（任期 {approach.request.last_log_term}，索引 {approach.request.last_log_index}），旧于 {node.name} 的（任期 {node.log.last_term}，索引 {node.log.last_index}）"
  rule.counts_pre_vote.title:
    "Does {node.name} count the answer?": "{node.name} 计入这个答复吗？"
  rule.counts_pre_vote.of_any_server:
    "Does a server count the answer?": "服务器计入这个答复吗？"
  rule.counts_pre_vote.pre_candidate.question:
    "Is it still only asking?": "它还只是在询问吗？"
  rule.counts_pre_vote.pre_candidate.yes:
    "{node.name} is a pre-candidate": "{node.name} 是预候选人"
  rule.counts_pre_vote.pre_candidate.no:
    "{node.name} is {node.role_words}: a promise to vote is not a vote": "{node.name} 是{node.role_words}：答应投票还不是选票"
  rule.counts_pre_vote.same_term.question:
    "Is it about the term that it would stand in?": "说的是它将参选的那个任期吗？"
  rule.counts_pre_vote.same_term.yes:
    "it is about term {reply.term}, the next one": "说的是任期 {reply.term}，即下一个任期"
  rule.counts_pre_vote.same_term.no:
    "it says term {reply.term}; {node.name} is in {node.current_term}": "它说的是任期 {reply.term}；{node.name} 在 {node.current_term}"
  rule.counts_pre_vote.same_term.instead_1:
    "it is a refusal, by a server in term {reply.term}": "这是拒绝，来自任期 {reply.term} 的服务器"
  rule.counts_pre_vote.granted.question:
    "Would the other vote for it?": "对方会投给它吗？"
  rule.counts_pre_vote.granted.yes:
    "it would": "会"
  rule.counts_pre_vote.granted.no:
    "it would not": "不会"
  rule.counts_pre_vote.once.yes:
    "counted so far: {node.voters_so_far}": "至今计入：{node.voters_so_far}"
  rule.counts_pre_vote.once.no:
    "counted so far: {node.voters_so_far}; the same server does not count twice": "至今计入：{node.voters_so_far}；同一台服务器不算两次"
  rule.counts_pre_vote.once.instead_1:
    "nobody was counted before": "此前没有计入任何人"
  rule.stays_in_office.title:
    "Does {node.name} stay in office?": "{node.name} 留任吗？"
  rule.stays_in_office.of_any_server:
    "Does a server stay in office?": "服务器留任吗？"
  rule.stays_in_office.hears_quorum.question:
    "Did enough of the voters answer within a minimum election timeout?": "在最短选举超时之内，有足够多的投票者答复吗？"
  rule.stays_in_office.hears_quorum.no:
    "{tally.words} answered in that time: {tally.who}; others may have elected a leader, and clients should not wait here": "在这段时间内答复的有 {tally.words}：{tally.who}；别人可能选出了领导者，客户端不该在这里等"
  rule.stays_in_office.hears_quorum.yes:
    "{tally.words} answered in that time: {tally.who}": "在这段时间内答复的有 {tally.words}：{tally.who}"
  rule.may_transfer.title:
    "May {node.name} hand over to {target.name}?": "{node.name} 可以移交给 {target.name} 吗？"
  rule.may_transfer.of_any_server:
    "May a server hand over to another?": "服务器可以移交给另一台吗？"
  rule.may_transfer.leads.no:
    "{node.name} is {node.role_words}; only a leader hands over": "{node.name} 是{node.role_words}；只有领导者才移交"
  rule.may_transfer.another.question:
    "Is it another server?": "是另一台服务器吗？"
  rule.may_transfer.another.yes:
    "{target.name} is another server": "{target.name} 是另一台服务器"
  rule.may_transfer.another.no:
    "{target.name} leads already": "{target.name} 已经在领导"
  rule.may_transfer.voter.question:
    "Can the other be elected?": "对方能当选吗？"
  rule.may_transfer.voter.yes:
    "{target.name} is a voter": "{target.name} 是投票者"
  rule.may_transfer.voter.no:
    "{target.name} is not a voter of {node.configuration.words}": "{target.name} 不是 {node.configuration.words} 的投票者"
  rule.may_transfer.none_pending.question:
    "Is no other transfer under way?": "没有别的移交在进行吗？"
  rule.may_transfer.none_pending.yes:
    "none is under way": "没有移交在进行"
  rule.may_transfer.none_pending.no:
    "{node.name} is handing over already": "{node.name} 已经在移交"
  rule.gives_transfer_up.title:
    "Does {node.name} give the transfer up?": "{node.name} 放弃移交吗？"
  rule.gives_transfer_up.of_any_server:
    "Does a server give the transfer up?": "服务器放弃移交吗？"
  rule.gives_transfer_up.waited_long.question:
    "Has it waited for an election timeout?": "它等了一个选举超时吗？"
  rule.gives_transfer_up.waited_long.yes:
    "it took {waiting.since} of {waiting.timeout}: clients have waited long enough": "已用 {waiting.since}，限 {waiting.timeout}：客户端等得够久了"
  rule.gives_transfer_up.waited_long.no:
    "it took {waiting.since} of {waiting.timeout}": "已用 {waiting.since}，限 {waiting.timeout}"
  rule.obeys_timeout_now.title:
    "Does {node.name} stand for election at once?": "{node.name} 立即参选吗？"
  rule.obeys_timeout_now.of_any_server:
    "Does a server stand for election at once?": "服务器立即参选吗？"
  rule.obeys_timeout_now.same_term.question:
    "Is the order of this term?": "这个命令属于本任期吗？"
  rule.obeys_timeout_now.follows.question:
    "Is another server the leader?": "领导者是别人吗？"
  rule.knows_commit_index.title:
    "Does {node.name} know how far the log is committed?": "{node.name} 知道日志提交到哪里吗？"
  rule.knows_commit_index.of_any_server:
    "Does a server know how far the log is committed?": "服务器知道日志提交到哪里吗？"
  rule.knows_commit_index.own_term_committed.yes:
    "the entry at commitIndex {node.commit_index} is of term {node.current_term}": "commitIndex {node.commit_index} 处的条目属于任期 {node.current_term}"
  rule.knows_commit_index.own_term_committed.no:
    "the entry at commitIndex {node.commit_index} is of an earlier term; entries after it may be committed too": "commitIndex {node.commit_index} 处的条目属于更早的任期；其后的条目可能也已提交"
  rule.knows_commit_index.own_term_committed.instead_1:
    "it knows of nothing that is committed": "它不知道有什么已提交"
  rule.read_round.title:
    "Which round of heartbeats confirms the read?": "哪一轮心跳确认这次读取？"
  rule.read_round.says:
    "a new one, number {value}: an answer to an earlier one says nothing about now": "新的一轮，编号 {value}：对更早一轮的答复说明不了现在"
  rule.counts_for_read.title:
    "Does the answer of {acknowledgement.peer_name} confirm the read?": "{acknowledgement.peer_name} 的答复确认这次读取吗？"
  rule.counts_for_read.of_any_server:
    "Does the answer of another server confirm the read?": "另一台服务器的答复确认这次读取吗？"
  rule.counts_for_read.after_read.question:
    "Is it to a heartbeat sent after the read came?": "它答复的是读取到来之后发出的心跳吗？"
  rule.counts_for_read.after_read.yes:
    "round {acknowledgement.round} ≥ {acknowledgement.read.round}": "第 {acknowledgement.round} 轮 ≥ 第 {acknowledgement.read.round} 轮"
  rule.counts_for_read.after_read.no:
    "round {acknowledgement.round} < {acknowledgement.read.round}: another leader may have been elected since": "第 {acknowledgement.round} 轮 < 第 {acknowledgement.read.round} 轮：此后可能选出了另一位领导者"
  rule.confirms_read.title:
    "Is {node.name} known to lead still?": "{node.name} 确定还在领导吗？"
  rule.confirms_read.of_any_server:
    "Is a server known to lead still?": "服务器确定还在领导吗？"
  rule.confirms_read.quorum.question:
    "Did enough of the voters answer?": "有足够多的投票者答复吗？"
  rule.may_serve_read.title:
    "May {node.name} answer the read?": "{node.name} 可以回答这次读取吗？"
  rule.may_serve_read.of_any_server:
    "May a server answer the read?": "服务器可以回答这次读取吗？"
  rule.may_serve_read.applied.question:
    "Is the state as new as the read index?": "状态至少与读取索引一样新吗？"
  rule.may_serve_read.applied.yes:
    "lastApplied {node.last_applied} ≥ read index {read.index}": "lastApplied {node.last_applied} ≥ 读取索引 {read.index}"
  rule.may_serve_read.applied.no:
    "lastApplied {node.last_applied} < read index {read.index}": "lastApplied {node.last_applied} < 读取索引 {read.index}"
  rule.follower_read_index.title:
    "How far does {node.name} have to be to answer?": "{node.name} 要到哪里才能回答？"
  rule.follower_read_index.of_any_server:
    "How far does a server have to be to answer?": "服务器要到哪里才能回答？"
  rule.follower_read_index.says:
    "only the leader knows, and is asked; the own commitIndex {node.commit_index} may be old": "只有领导者知道，要问它；自己的 commitIndex {node.commit_index} 可能已旧"
  rule.lease_start.title:
    "From when does the lease of {node.name} run?": "{node.name} 的租约从何时算起？"
  rule.lease_start.of_any_server:
    "From when does the lease of a server run?": "服务器的租约从何时算起？"
  rule.lease_start.says:
    "from when the round was sent: followers restarted their election timers no earlier": "从这一轮发出时算起：跟随者重新开始等待不会更早"
  rule.lease_end.title:
    "How long does the lease of {node.name} last?": "{node.name} 的租约持续多久？"
  rule.lease_end.of_any_server:
    "How long does the lease of a server last?": "服务器的租约持续多久？"
  rule.lease_end.says:
    "{value}: the minimum election timeout {terms.timeout}, less what clocks may drift apart ({terms.bound})": "{value}：最短选举超时 {terms.timeout}，减去时钟可能相差的部分（{terms.bound}）"
  rule.holds_lease.title:
    "Does {node.name} hold a lease?": "{node.name} 持有租约吗？"
  rule.holds_lease.of_any_server:
    "Does a server hold a lease?": "服务器持有租约吗？"
  rule.holds_lease.not_handed_over.question:
    "Has it not offered leadership to another?": "它没有把领导权交给过别人吗？"
  rule.holds_lease.not_handed_over.yes:
    "no transfer was begun in term {node.current_term}": "任期 {node.current_term} 中没有开始过移交"
  rule.holds_lease.not_handed_over.no:
    "a transfer was begun in term {node.current_term}: the other may be elected without waiting": "任期 {node.current_term} 中已开始移交：对方可能不等待就当选"
  rule.holds_lease.unexpired.question:
    "Can no other leader exist yet?": "此时还不可能有另一位领导者吗？"

  # The variants.
  variant.accepts_old_leaders.title:
    "Accepts entries of an earlier term": "接受早先任期的条目"
  variant.accepts_old_leaders.story:
    "A deposed leader does not know yet that it is one, and its messages may travel long. A server that obeys them removes entries that a newer leader has committed.": "被取代的领导者还不知道自己已被取代，它的消息可能在途中很久。听从它们的服务器会删除更新的领导者已提交的条目。"
  variant.ack_before_fsync.title:
    "Acknowledges before the disk has it": "落盘之前就确认"
  variant.ack_before_fsync.story:
    "The leader counts the acknowledgement, commits, and tells its client. Then the power fails, the follower comes back without the entry, and helps to elect a leader that never had it. Reported for Camunda (issue 4160), YugabyteDB (issue 32875) and NATS (issue 7564).": "领导者算上这个确认，提交，并告诉客户端。然后断电，跟随者回来时没有这个条目，又帮着选出一位从未有过它的领导者。Camunda（问题 4160）、YugabyteDB（问题 32875）和 NATS（问题 7564）都有报告。"
  variant.acks_whole_log.title:
    "Acknowledges its whole log": "确认自己的整份日志"
  variant.acks_whole_log.story:
    "A follower may hold entries of an earlier leader beyond what this leader sent. A heartbeat that matches before them says nothing about them; who answers with the last index makes the leader count entries that are not its own.": "跟随者可能还持有早先领导者的条目，超出这位领导者所发送的范围。在那之前匹配的心跳说明不了它们；若用最后索引来答复，领导者就会把不属于自己的条目算进去。"
  variant.acks_whole_log.acknowledged_index.says:
    "up to {value}, the end of its own log, no matter who wrote it": "至 {value}，它自己日志的末尾，不管是谁写的"
  variant.appends_compacted_again.title:
    "Appends again what it has compacted": "把已压缩的条目再追加一次"
  variant.appends_compacted_again.story:
    "A late AppendEntries speaks of entries that the follower has compacted since. They are not in its log, and yet they are not new. willemt/raft appended them a second time (SandTable found it at depth 22).": "迟到的 AppendEntries 说的是跟随者已经压缩掉的条目。它们不在日志里，却也不是新的。willemt/raft 把它们又追加了一次（SandTable 在深度 22 处发现）。"
  variant.appends_compacted_again.merged_log.says:
    "it stays up to {value.keep}, and what the log does not hold is appended": "保留至 {value.keep}，日志里没有的都追加上去"
  variant.applies_uncommitted.title:
    "Applies entries before they are committed": "提交之前就应用条目"
  variant.applies_uncommitted.story:
    "An entry in the log may still be replaced; one that is applied cannot be taken back. Two servers then have applied different entries at the same place.": "日志中的条目还可能被替换；已应用的却收不回来。于是两台服务器在同一处应用了不同的条目。"
  variant.applies_uncommitted.applies_until.says:
    "up to {value}, the end of its log": "至 {value}，它日志的末尾"
  variant.backs_up_one_by_one.title:
    "Goes back one entry at a time": "一次退回一个条目"
  variant.backs_up_one_by_one.story:
    "What the paper describes first: nextIndex is decremented until the logs meet. It is safe, and slow: each entry costs a round trip, where the conflicting term's first index skips a whole term (end of 5.3).": "论文首先描述的做法：nextIndex 逐一减小，直到日志相接。它安全，但慢：每个条目要一个来回，而用冲突任期的第一个索引可以跳过整个任期（5.3 末尾）。"
  variant.backs_up_one_by_one.next_index_after_conflict.says:
    "from {value}, one before": "从 {value} 起，退一格"
  variant.believes_old_acks.title:
    "Believes acknowledgements of an earlier term": "相信早先任期的确认"
  variant.believes_old_acks.story:
    "An acknowledgement speaks of the log that the follower had then. The same server may lead again two terms later, with other entries at the same places; the old answer then commits entries that the follower has never seen.": "确认说的是跟随者当时的日志。同一台服务器两个任期后可能再次领导，同样的位置上是不同的条目；旧的答复就会让跟随者从未见过的条目提交。"
  variant.believes_old_heartbeats.title:
    "Takes an old answer for a new one": "把旧的答复当成新的"
  variant.believes_old_heartbeats.story:
    "That a follower answered a heartbeat sent before the read says that the leader led then. Another may have been elected since.": "跟随者答复了在读取之前发出的心跳，说明领导者当时在领导。此后可能已选出另一位。"
  variant.calls_unknown_refused.title:
    "Calls an unknown outcome a failure": "把未知的结果说成失败"
  variant.calls_unknown_refused.story:
    "The leader lost its office, not the entry: another leader may hold it and commit it later. A client that was told it failed, and believes it, then reads a value that was never written. Maelstrom therefore parts definite from indefinite errors.": "领导者失去的是职位，不是条目：另一位领导者可能持有它，稍后提交。被告知失败并信以为真的客户端，会读到一个从未写过的值。所以 Maelstrom 把确定的错误与不确定的错误分开。"
  variant.calls_unknown_refused.outcome_without_office.says:
    "{value}, as if {command.words} could no longer happen": "{value}，好像 {command.words} 不可能再发生"
  variant.changes_before_own_commit.title:
    "Changes the membership too early in its term": "在任期中过早变更成员"
  variant.changes_before_own_commit.story:
    "The rule was missing from the dissertation. A change that an earlier leader left on a few servers may still be completed, and then two configurations that differ by two servers decide at the same time. Ongaro announced the correction on raft-dev in July 2015.": "博士论文里漏了这条规则。早先领导者留在少数服务器上的变更仍可能完成，于是相差两台服务器的两个配置同时作决定。Ongaro 于 2015 年 7 月在 raft-dev 上公布了更正。"
  variant.changes_many_at_once.title:
    "Replaces the voters in one step": "一步换掉所有投票者"
  variant.changes_many_at_once.story:
    "Figure 10 of the paper: servers switch at different times, so for a while the old majority and the new one exist side by side, and each can elect a leader for the same term. Joint consensus is what prevents it.": "论文图 10：服务器在不同时刻切换，于是旧的多数和新的多数会并存一段时间，各自都能为同一任期选出领导者。联合共识就是为了防止它。"
  variant.changes_many_at_once.next_configuration.says:
    "{value.words}, at once": "{value.words}，一步到位"
  variant.checks_first_entry_only.title:
    "Compares only the first of several entries": "几个条目中只比较第一个"
  variant.checks_first_entry_only.story:
    "When the first entry is there already, the rest is taken to be there too. A conflict in the second place stays, and later entries end up behind it.": "第一个条目已经有了，就以为其余的也有。第二个位置上的冲突留了下来，后来的条目接在它后面。"
  variant.checks_first_entry_only.merged_log.says:
    "it stays up to {value.keep}; only the first of the new entries was compared": "保留至 {value.keep}；新条目里只比较了第一个"
  variant.checks_index_only.title:
    "Checks the index before, not its term": "只检查前一个索引，不看任期"
  variant.checks_index_only.story:
    "A log that is long enough is not the same log. The follower keeps an entry of another leader and puts the new ones behind it, so equal entries stand behind different ones.": "足够长的日志不等于相同的日志。跟随者保留了另一位领导者的条目，把新条目接在后面，于是相同的条目前面是不同的条目。"
  variant.clears_vote_under_leader.title:
    "Takes its vote back once a leader is known": "一知道领导者就收回选票"
  variant.clears_vote_under_leader.story:
    "The election is over, so the vote looks useless. But a slower candidate of the same term may still ask, and a voter with a free vote elects a second leader. Seen in CCF in 2026 (pull request 8094).": "选举结束了，选票看上去没有用了。但同一任期较慢的候选人还可能来要，票空着的投票者就会选出第二位领导者。2026 年见于 CCF（拉取请求 8094）。"
  variant.clears_vote_under_leader.vote_under_leader.says:
    "it is free again, in the middle of term {node.current_term}": "它又空了出来，就在任期 {node.current_term} 中间"
  variant.commit_goes_back.title:
    "Lets commitIndex go back": "让 commitIndex 后退"
  variant.commit_goes_back.story:
    "A new leader may know less about what is committed than its followers do, and messages arrive late. A commitIndex that follows every message goes back. Found in PySyncObj (issue 166) by SandTable.": "新的领导者对提交的了解可能不如它的跟随者，消息也会迟到。对每条消息都照办的 commitIndex 会后退。SandTable 在 PySyncObj 中发现（问题 166）。"
  variant.commit_goes_back.follower_commit_index.says:
    "{value}: leaderCommit is {request.leader_commit}; before it was {node.commit_index}": "{value}：leaderCommit 是 {request.leader_commit}；之前是 {node.commit_index}"
  variant.compares_last_term_only.title:
    "Compares the last terms of the logs only": "只比较日志最后的任期"
  variant.compares_last_term_only.story:
    "Two logs that end in the same term can differ in how much of that term they hold. A follower that missed the last entries of a leader wins against one that has them, committed or not.": "以同一任期结尾的两份日志，所含的部分可以不同。错过领导者最后几个条目的跟随者，会胜过持有它们的，不论提交与否。"
  variant.compares_last_term_only.may_grant_vote.up_to_date.question:
    "Is the candidate's last term at least as late?": "候选人最后的任期至少一样晚吗？"
  variant.compares_last_term_only.may_grant_vote.up_to_date.yes:
    "its last term is {request.last_log_term}, {node.name}'s {node.log.last_term}; lengths do not matter": "它最后的任期是 {request.last_log_term}，{node.name} 的是 {node.log.last_term}；长短不算"
  variant.compares_last_term_only.may_grant_vote.up_to_date.no:
    "its last term is {request.last_log_term} < {node.name}'s {node.log.last_term}": "它最后的任期是 {request.last_log_term} < {node.name} 的 {node.log.last_term}"
  variant.compares_log_length_only.title:
    "Compares the length of the logs only": "只比较日志的长度"
  variant.compares_log_length_only.story:
    "A long log is not a late log. A leader that was cut off can gather any number of entries that nobody else has; by length it then beats servers that hold what was committed in a later term.": "长的日志不等于新的日志。被切断的领导者可以积累任意多谁也没有的条目；若比长度，它就胜过持有后来任期已提交条目的服务器。"
  variant.compares_log_length_only.may_grant_vote.up_to_date.question:
    "Is the candidate's log at least as long?": "候选人的日志至少一样长吗？"
  variant.compares_log_length_only.may_grant_vote.up_to_date.yes:
    "its last index is {request.last_log_index}, {node.name}'s {node.log.last_index}; terms do not matter": "它最后的索引是 {request.last_log_index}，{node.name} 的是 {node.log.last_index}；任期不算"
  variant.compares_log_length_only.may_grant_vote.up_to_date.no:
    "its last index is {request.last_log_index} < {node.name}'s {node.log.last_index}; terms do not matter": "它最后的索引是 {request.last_log_index} < {node.name} 的 {node.log.last_index}；任期不算"
  variant.compares_with_commit_index.title:
    "Compares candidates with commitIndex": "用 commitIndex 来比较候选人"
  variant.compares_with_commit_index.story:
    "It sounds right: what is committed must not be lost. But a follower learns late that an entry is committed. It may be one of the very majority that made the entry committed, and still vote for a candidate that lacks it.": "听起来没错：已提交的不能丢。但跟随者得知条目已提交总要晚一些。它可能正是让条目提交的多数之一，却仍投给缺少它的候选人。"
  variant.compares_with_commit_index.may_grant_vote.up_to_date.question:
    "Does the candidate's log reach the voter's commitIndex?": "候选人的日志到得了投票者的 commitIndex 吗？"
  variant.compares_with_commit_index.may_grant_vote.up_to_date.yes:
    "its last index is {request.last_log_index}, {node.name}'s commitIndex is {node.commit_index}": "它最后的索引是 {request.last_log_index}，{node.name} 的 commitIndex 是 {node.commit_index}"
  variant.compares_with_commit_index.may_grant_vote.up_to_date.no:
    "its last entry is (term {request.last_log_term}, index {request.last_log_index}), older than {node.name}'s commitIndex {node.commit_index}": "它最后的条目是（任期 {request.last_log_term}，索引 {request.last_log_index}），旧于 {node.name} 的 commitIndex {node.commit_index}"
  variant.counts_itself_before_fsync.title:
    "Counts its own log before the disk has it": "自己的日志还没落盘就算进去"
  variant.counts_itself_before_fsync.story:
    "A leader may write to its disk while followers write to theirs, and even commit before its own write is done, but then it must not count itself. Otherwise one disk less than a majority holds what clients were told is safe. Seen in d-engine (pull request 447).": "领导者可以与跟随者同时写磁盘，甚至在自己写完之前提交，但那时不能算上自己。否则，客户端被告知已安全的内容所在的磁盘比多数少一块。见于 d-engine（拉取请求 447）。"
  variant.counts_itself_before_fsync.own_match_index.says:
    "up to {value}, all of its log; its disk has it up to {node.durable_index}": "至 {value}，它的全部日志；磁盘上只到 {node.durable_index}"
  variant.counts_old_terms.title:
    "Commits entries of earlier terms by counting": "用计数提交早先任期的条目"
  variant.counts_old_terms.story:
    "An entry of an earlier term on a majority is not safe: a server with a later entry can still be elected and replace it, as the paper's Figure 8 shows. PySyncObj did this (issue 169).": "早先任期的条目即使在多数上也不安全：仍可能选出持有更晚条目的服务器并替换它，如论文图 8 所示。PySyncObj 就这样做过（问题 169）。"
  variant.counts_old_votes.title:
    "Counts votes of an earlier term": "计入早先任期的选票"
  variant.counts_old_votes.story:
    "A reply that took long arrives when the candidate stands again, one term later. The voter never voted in that term and is free to elect somebody else. Found in Xraft (issue 33) by model checking with SandTable.": "走了很久的答复到达时，候选人已在下一个任期再次参选。投票者在那个任期从未投过票，可以选别人。SandTable 通过模型检查在 Xraft 中发现（问题 33）。"
  variant.counts_own_vote_before_fsync.title:
    "Counts its own vote before the disk has it": "自己的一票还没落盘就算进去"
  variant.counts_own_vote_before_fsync.story:
    "A candidate's vote for itself is a vote like any other: a crash must not free it. etcd sends it to itself as a message that waits for the disk, and tests exactly that (TestCandidateSelfVoteAfterLostElection).": "候选人投给自己的票与别的票一样：崩溃不能让它重新空出来。etcd 把它作为一条等待落盘的消息发给自己，并且专门测试这一点（TestCandidateSelfVoteAfterLostElection）。"
  variant.counts_votes_twice.title:
    "Counts a voter twice": "一个投票者算两次"
  variant.counts_votes_twice.story:
    "Networks repeat messages. Who counts replies instead of voters wins with two copies of one vote. It takes four servers or more: of three, a candidate with one other vote has won honestly.": "网络会重复消息。数答复而不数投票者的，靠同一票的两份副本就获胜。这要四台以上的服务器：三台中，有另外一票的候选人本来就当选。"
  variant.elects_the_removed.title:
    "Lets a removed server win": "让被移除的服务器获胜"
  variant.elects_the_removed.story:
    "A server that was removed may still stand, as long as the others may need it, but its own vote does not count. One that stands for ever, and adds its vote to those of the voters, needs one of them less than a majority.": "被移除的服务器在其他服务器可能还需要它时仍可参选，但它自己的一票不算数。永远参选、又把自己的一票加到投票者的票上的服务器，所需的投票者就比多数少一个。"
  variant.elects_the_removed.counted_servers.says:
    "{value}: the voters, and {node.name} itself": "{value}：投票者，以及 {node.name} 自己"
  variant.equal_timeouts.title:
    "Waits without randomness": "等待时不带随机"
  variant.equal_timeouts.story:
    "When all election timers run out together, every server votes for itself, and the next time again. Without randomness the paper's cluster took more than ten seconds to elect a leader; with five milliseconds of it the median was 0.3 s (9.3).": "所有选举计时器同时到期时，每台服务器都投给自己，下一次还是如此。没有随机，论文中的集群选出领导者用了十多秒；加入五毫秒的随机，中位数就是 0.3 秒（9.3）。"
  variant.equal_timeouts.election_timeout.says:
    "exactly {value} µs, like everybody": "正好 {value} µs，人人一样"
  variant.etcd_configuration.title:
    "Uses a configuration once it is committed": "提交之后才采用配置"
  variant.etcd_configuration.story:
    "etcd waits even longer, until the change is applied, and it is safe there together with other safeguards: the commit index is kept on disk, no second change begins before the first is applied, and nobody campaigns with a committed change that it has not applied. Without the first of these, a server that restarts is back in the cluster that it began with. By the rule of the dissertation, an entry after the change must be on a majority of the new voters; this one counts the old ones.": "etcd 等得更久，直到变更已应用，与另外几道保障一起才安全：提交索引存在磁盘上；第一次变更应用之前不开始第二次；有已提交而未应用的变更时，谁也不参选。没有其中第一道，重启的服务器就回到最初的集群。按博士论文的规则，变更之后的条目必须在新投票者的多数上；这里算的却是旧的。"
  variant.etcd_configuration.effective_configuration.says:
    "the latest that is committed: {value.words}": "已提交的最新配置：{value.words}"
  variant.expires_by_own_clock.title:
    "Expires sessions by the local clock": "按本地时钟让会话过期"
  variant.expires_by_own_clock.story:
    "Replicas are equal because they do the same at the same place of the log. Clocks differ: one server has forgotten a client and executes its retry, another has not and answers from memory. From then on their states differ.": "副本之所以相同，是因为它们在日志的同一处做同样的事。时钟却各不相同：一台服务器已忘掉客户端，执行了它的重试；另一台没有忘，用记忆回答。从此它们的状态不同。"
  variant.expires_by_own_clock.forgets_sessions.says:
    "{value}: those whose last command was executed here too long ago": "{value}：最后的命令在此执行已过太久的那些"
  variant.follower_reads_alone.title:
    "Reads as a follower without asking the leader": "作为跟随者不问领导者就读"
  variant.follower_reads_alone.story:
    "A follower that lags knows neither the latest commits nor that it lags. It has to ask the leader how far it must be.": "落后的跟随者既不知道最近的提交，也不知道自己落后。它必须问领导者自己要到哪里才行。"
  variant.follower_reads_alone.follower_read_index.says:
    "its own commitIndex {value}": "它自己的 commitIndex {value}"
  variant.forgets_sessions.title:
    "Executes a retried command twice": "重试的命令执行两次"
  variant.forgets_sessions.story:
    "The entry is committed, the answer gets lost, and the client does what it must: it sends the command again. Without sessions and serial numbers the state machine takes it for a new one.": "条目提交了，答复丢了，客户端只好这样做：再发一次命令。没有会话和序号，状态机就把它当成新的。"
  variant.forgets_term.title:
    "Forgets its term in a crash": "崩溃时忘掉任期"
  variant.forgets_term.story:
    "A server that comes back in term 0 takes part in terms that it had left behind, and votes in them again. PySyncObj up to 0.3.15 started with term 0 after every restart: its journal kept entries, not the term.": "回来时任期为 0 的服务器，会参与它早已越过的任期，并在其中再次投票。PySyncObj 直到 0.3.15 每次重启都从任期 0 开始：它的日志文件只存条目，不存任期。"
  variant.forgets_term.survives_restart.says:
    "the log up to {disk.log.last_index}; term and vote are gone": "至 {disk.log.last_index} 的日志；任期和选票没了"
  variant.forgets_vote.title:
    "Forgets its vote in a crash": "崩溃时忘掉选票"
  variant.forgets_vote.story:
    "A server votes, crashes, comes back in the same term with its vote free, and votes again. PySyncObj kept votedFor in memory only, up to 0.3.15.": "服务器投了票，崩溃，在同一任期回来，票又空了，再投一次。PySyncObj 直到 0.3.15 都只把 votedFor 放在内存里。"
  variant.forgets_vote.survives_restart.says:
    "term {disk.current_term} and the log up to {disk.log.last_index}; the vote is gone": "任期 {disk.current_term} 和至 {disk.log.last_index} 的日志；选票没了"
  variant.half_is_enough.title:
    "Takes half for a majority": "把一半当成多数"
  variant.half_is_enough.story:
    "With an odd number of servers nobody notices. With two or four, two halves that share no server each elect a leader and commit what they like.": "服务器数为奇数时谁也不会察觉。两台或四台时，没有共同服务器的两半各选出一位领导者，想提交什么就提交什么。"
  variant.half_is_enough.quorum.says:
    "{value}: at least half; two such groups may share no server": "{value} 个：至少一半；两组可能没有共同的服务器"
  variant.installs_old_snapshot.title:
    "Installs a snapshot from the past": "安装过去的快照"
  variant.installs_old_snapshot.story:
    "A delayed or repeated InstallSnapshot arrives when the follower has long gone on. Taking it over turns the state back behind what was applied and answered. Seen in NuRaft (pull request 407); etcd tests for it (TestRestoreIgnoreSnapshot).": "迟到或重复的 InstallSnapshot 到达时，跟随者早已向前走了。采用它会让状态退回到已应用、已答复的内容之前。见于 NuRaft（拉取请求 407）；etcd 对此有测试（TestRestoreIgnoreSnapshot）。"
  variant.joint_union.title:
    "Takes the union for a majority": "把合并的多数当成多数"
  variant.joint_union.story:
    "Four of six are a majority of all, and may leave out almost all of the old voters, who can still decide among themselves. Each group has to give a majority of its own.": "六台中的四台是全体的多数，却可能几乎不含旧的投票者，而他们仍可以自行决定。每一组都必须给出自己的多数。"
  variant.joint_union.majorities.says:
    "{value}: all of them together": "{value}：所有人合在一起"
  variant.keeps_conflicting_entries.title:
    "Never removes conflicting entries": "从不删除冲突的条目"
  variant.keeps_conflicting_entries.story:
    "The extra entries of the logs (c) to (f) in the paper's Figure 7 have to go. A follower that only appends keeps them and adds the leader's later entries behind them.": "论文图 7 中日志 (c) 到 (f) 多出的条目必须删除。只追加的跟随者保留它们，把领导者后来的条目接在后面。"
  variant.keeps_conflicting_entries.merged_log.says:
    "all of it stays, and only what goes beyond {node.log.last_index} is appended": "全部保留，只追加超出 {node.log.last_index} 的部分"
  variant.keeps_old_match.title:
    "Remembers what followers had when it led before": "记着上次领导时跟随者有什么"
  variant.keeps_old_match.story:
    "matchIndex is reinitialized after each election, for the follower's log may have been overwritten since. What it once held proves nothing now.": "每次选举后 matchIndex 都要重置，因为跟随者的日志此后可能被覆盖过。它曾经持有什么，现在证明不了任何事。"
  variant.keeps_old_match.match_index_in_office.says:
    "matchIndex begins at {value}, as it was when it led last": "matchIndex 从 {value} 开始，与它上次领导时一样"
  variant.keeps_truncated_configuration.title:
    "Keeps a configuration that it lost": "保留已失去的配置"
  variant.keeps_truncated_configuration.story:
    "A server uses the latest configuration of its log, committed or not. When a new leader overwrites that entry, the server has to return to the one before; otherwise it counts voters that nobody else knows of.": "服务器采用日志中最新的配置，不论提交与否。当新的领导者覆盖那个条目时，服务器必须退回到前一个配置；否则它算的投票者谁也不认识。"
  variant.keeps_truncated_configuration.configurations_after_truncation.says:
    "all of them, although the log now ends at {keep}": "全部，尽管日志现在到 {keep} 为止"
  variant.keeps_vote_in_new_term.title:
    "Keeps its vote when the term changes": "任期变了仍留着选票"
  variant.keeps_vote_in_new_term.story:
    "Nothing wrong is ever elected, and in the end nothing at all: a server that voted once refuses every other candidate for ever. As soon as the one it voted for is down, elections fail.": "从不会选错，到头来却什么也选不出：投过一次票的服务器永远拒绝其他所有候选人。它投过的那位一停机，选举就失败。"
  variant.keeps_vote_in_new_term.vote_in_new_term.says:
    "votedFor stays {node.voted_for_name}": "votedFor 仍是 {node.voted_for_name}"
  variant.leader_drops_its_tail.title:
    "Tidies its own log on taking office": "上任时清理自己的日志"
  variant.leader_drops_its_tail.story:
    "It looks clean to begin a term with committed entries only. But a new leader cannot know what is committed: the entries that it throws away may be on a majority of the disks, and a client may have been told so.": "以只有已提交条目的状态开始任期，看上去很干净。但新的领导者无法知道哪些已提交：它丢掉的条目可能在多数磁盘上，客户端可能已被告知成功。"
  variant.leader_drops_its_tail.log_in_office.says:
    "up to its commitIndex {value}; the rest up to {node.log.last_index} goes": "至它的 commitIndex {value}；其余至 {node.log.last_index} 的作废"
  variant.learners_count.title:
    "Counts learners": "把学习者算进去"
  variant.learners_count.story:
    "A learner is there to catch up and has no vote. If it counts, an entry may be committed by a leader and a server that was empty a moment ago, and the voters that elect the next leader know nothing of it. hashicorp/raft tests for it (TestCommitment_match_nonVoting).": "学习者是来追赶的，没有投票权。如果把它算进去，一个条目可能只靠领导者和一台刚才还空着的服务器就提交，而选出下一位领导者的投票者对它一无所知。hashicorp/raft 对此有测试（TestCommitment_match_nonVoting）。"
  variant.learners_count.majorities.says:
    "{value}: voters and learners alike": "{value}：投票者和学习者一视同仁"
  variant.lease_from_answer.title:
    "Counts its lease from the answers": "租约从答复到来时算起"
  variant.lease_from_answer.story:
    "The followers restarted their election timers when the heartbeat reached them, and their answers may have travelled for long. By then their patience may be over, while the lease has only begun.": "心跳到达时，跟随者就重新开始等待，而它们的答复可能走了很久。到那时它们的耐心也许已尽，租约却才刚开始。"
  variant.lease_from_answer.lease_start.says:
    "from when the answers came": "从答复到来时算起"
  variant.lease_ignores_drift.title:
    "Trusts that all clocks run alike": "相信所有时钟走得一样快"
  variant.lease_ignores_drift.story:
    "A leader whose clock runs slow believes in its lease when others have long elected another. The bound of the drift has to be taken off, as was proposed for TiKV (pull request 1127).": "时钟走得慢的领导者，在别人早已选出另一位之后仍相信自己的租约。必须减去时钟偏差的上限，TiKV 就有这样的提议（拉取请求 1127）。"
  variant.lease_ignores_drift.lease_end.says:
    "{value}: the whole minimum election timeout": "{value}：整个最短选举超时"
  variant.lease_outlives_transfer.title:
    "Keeps its lease while it hands over": "移交时仍守着租约"
  variant.lease_outlives_transfer.story:
    "The target of a transfer does not wait for anybody's patience to end: it is elected at once, while the old leader's lease still runs. TiKV (issue 1593) and openraft (pull request 1749) answered stale reads like this.": "移交的对象不等任何人的耐心耗尽：它立即当选，而旧领导者的租约还没到期。TiKV（问题 1593）和 openraft（拉取请求 1749）就这样回答过过时的读取。"
  variant.leaves_before_commit.title:
    "Leaves before the change is committed": "变更未提交就离开"
  variant.leaves_before_commit.story:
    "Two servers, and the leader removes itself: only it has the entry. If it steps down at once, the other cannot be elected without it, and it does not stand any more. Figure 4.6 of the dissertation shows why it has to stay.": "两台服务器，领导者移除自己：只有它有这个条目。如果它立即退下，另一台没有它就选不出来，而它又不再参选。博士论文图 4.6 说明了它为什么必须留下。"
  variant.leaves_before_commit.may_campaign.voter.question:
    "Does its latest configuration give it a vote?": "它最新的配置给它投票权吗？"
  variant.leaves_joint_early.title:
    "Leaves the joint configuration too early": "过早离开联合配置"
  variant.leaves_joint_early.story:
    "C_new decides alone as soon as it is in a log. If C_old,new is not yet on a majority of the old voters, some of them still decide by C_old alone, and the two need not agree.": "C_new 一进入日志就独自决定。如果 C_old,new 还不在旧投票者的多数上，其中一些仍只凭 C_old 决定，两边就不必一致。"
  variant.leaves_joint_repeatedly.title:
    "Proposes the end of the joint configuration again": "再次提出结束联合配置"
  variant.leaves_joint_repeatedly.story:
    "Every advance of the commit index while C_new is under way brings another C_new. etcd guards against it in the test confchange_v2_add_double_auto: at most one configuration entry may be uncommitted.": "C_new 在进行时，提交索引每前进一次就又带来一个 C_new。etcd 用测试 confchange_v2_add_double_auto 防止这一点：未提交的配置条目至多一个。"
  variant.leaves_joint_repeatedly.leaves_joint.once.question:
    "Is it not committed yet?": "它还没有提交吗？"
  variant.leaves_joint_repeatedly.leaves_joint.once.yes:
    "the configuration of index {node.configuration_index} is not committed": "索引 {node.configuration_index} 的配置未提交"
  variant.leaves_own_vote_free.title:
    "Does not record its vote for itself": "不记录投给自己的票"
  variant.leaves_own_vote_free.story:
    "A candidate counts itself but leaves votedFor empty, so it also grants the first other candidate of the same term its vote. In a cluster of three that makes two leaders.": "候选人把自己算作一票，却让 votedFor 空着，于是在同一任期又把票投给第一个来要的候选人。三台服务器的集群里就会出现两位领导者。"
  variant.leaves_own_vote_free.candidate_vote.says:
    "votedFor stays empty in term {node.current_term}": "votedFor 在任期 {node.current_term} 仍为空"
  variant.loses_log_tail.title:
    "Loses the end of its log in a restart": "重启时丢失日志末尾"
  variant.loses_log_tail.story:
    "Recovery takes the last record for torn and cuts it off, although it was whole and acknowledged. One restart on each of a majority, and a committed entry is on no disk.": "恢复时把最后一条记录当成残缺而切掉，尽管它是完整的，也确认过。多数服务器各重启一次，一个已提交的条目就不在任何磁盘上了。"
  variant.loses_log_tail.survives_restart.says:
    "term {disk.current_term}, votedFor {disk.voted_for_name}, and the log without its last entry": "任期 {disk.current_term}、votedFor {disk.voted_for_name}，以及缺了最后一个条目的日志"
  variant.match_from_refusal.title:
    "Raises matchIndex on a refusal": "被拒绝时抬高 matchIndex"
  variant.match_from_refusal.story:
    "A follower refuses because it lacks the entry at prevLogIndex, and the leader notes that very index as matching. Where entries are sent ahead of the answers, it commits what nobody else has.": "跟随者因为缺少 prevLogIndex 处的条目而拒绝，领导者却把这个索引记为匹配。如果条目不等答复就先发出，它就会提交别人都没有的条目。"
  variant.match_from_refusal.match_index.says:
    "{value}: the last index that the answer speaks of": "{value}：答复提到的最后一个索引"
  variant.match_index_goes_back.title:
    "Lets matchIndex go back": "让 matchIndex 后退"
  variant.match_index_goes_back.story:
    "Answers overtake each other. The one that arrives last is not always the newest, and a matchIndex that follows it goes back. Found in PySyncObj (issue 167) and raftos (issue 25) by SandTable.": "答复会互相超越。最后到达的不一定是最新的，照它设置的 matchIndex 就会后退。SandTable 在 PySyncObj（问题 167）和 raftos（问题 25）中发现。"
  variant.match_index_goes_back.match_index.says:
    "{value}: what this answer vouches for": "{value}：这个答复所担保的"
  variant.match_when_sent.title:
    "Counts entries as stored when it sends them": "条目一发出就算已存储"
  variant.match_when_sent.story:
    "A leader that is cut off right after it has sent an entry commits it all by itself, and its client is told so. Everyone else goes on without that entry.": "领导者刚发出一个条目就被切断，却独自提交了它，并告诉了客户端。其他服务器继续前进，没有这个条目。"
  variant.match_when_sent.match_index_when_sent.says:
    "matchIndex becomes {value}: it is on its way, after all": "matchIndex 成为 {value}：反正已经上路了"
  variant.misses_its_snapshot.title:
    "Sends nothing instead of its snapshot": "该发快照时什么也不发"
  variant.misses_its_snapshot.story:
    "The follower needs the very entry that the snapshot ends with. One less in a comparison, and the leader sends an AppendEntries without entries instead, for ever. RedisLabs/raft compared like this (pull request 47).": "跟随者需要的正是快照末尾的那个条目。比较时差了一，领导者就永远发送不带条目的 AppendEntries。RedisLabs/raft 就这样比较过（拉取请求 47）。"
  variant.misses_its_snapshot.needs_snapshot.discarded.question:
    "Is more than the last entry discarded?": "被丢弃的不止最后一个条目吗？"
  variant.misses_its_snapshot.needs_snapshot.discarded.no:
    "prevLogIndex {prev} is near enough to {node.log.base_index}": "prevLogIndex {prev} 离 {node.log.base_index} 够近"
  variant.mixes_snapshots.title:
    "Mixes the chunks of two snapshots": "把两份快照的块混在一起"
  variant.mixes_snapshots.story:
    "Two transfers can overlap: the leader compacts again, or a chunk comes late. Put together they are a state that never was.": "两次传输可能重叠：领导者又压缩了一次，或某一块来迟了。拼在一起就是从未存在过的状态。"
  variant.never_gives_transfer_up.title:
    "Never gives a transfer up": "从不放弃移交"
  variant.never_gives_transfer_up.story:
    "While it hands over, a leader takes no commands. If the target cannot be reached, it has to give up after about an election timeout; otherwise the cluster has a leader and does not serve.": "移交期间，领导者不接受命令。如果到不了对方，它必须在大约一个选举超时后放弃；否则集群有领导者，却不提供服务。"
  variant.never_gives_transfer_up.gives_transfer_up.waited_long.question:
    "Is it time?": "时候到了吗？"
  variant.never_gives_transfer_up.gives_transfer_up.waited_long.no:
    "it has taken {waiting.since}, and goes on": "已经过了 {waiting.since}，还在继续"
  variant.never_leaves_snapshot_mode.title:
    "Waits for ever after a snapshot": "快照之后永远等待"
  variant.never_leaves_snapshot_mode.story:
    "The follower installs the snapshot and is still behind, because the leader has gone on. Nothing is sent to it any more but the same snapshot. etcd's library ignored snapshots older than the one it had asked for; since pull request 110 of etcd-io/raft a setting accepts them.": "跟随者安装了快照，却仍然落后，因为领导者又前进了。此后发给它的只有同一份快照。etcd 的库曾忽略比它所要求的更旧的快照；自 etcd-io/raft 拉取请求 110 起，有一项设置可以接受它们。"
  variant.never_leaves_snapshot_mode.leaves_snapshot_mode.installed.question:
    "Does the follower hold everything?": "跟随者已有全部内容吗？"
  variant.never_leaves_snapshot_mode.leaves_snapshot_mode.installed.yes:
    "it holds everything up to {reply.last_included_index}": "它已有至 {reply.last_included_index} 的全部"
  variant.never_leaves_snapshot_mode.leaves_snapshot_mode.installed.no:
    "it holds everything up to {reply.last_included_index}, and the log ends at {node.log.last_index}": "它已有至 {reply.last_included_index} 的全部，日志到 {node.log.last_index} 为止"
  variant.never_probes_full_window.title:
    "Never notices that a window was lost": "从不察觉丢了一个窗口"
  variant.never_probes_full_window.story:
    "A window full of entries is lost. The leader waits for acknowledgements that cannot come, and its heartbeats ask only about entries that the follower has. etcd's leader sends an empty AppendEntries after the last entry sent (pull request 14633).": "整整一个窗口的条目丢失了。领导者等待不可能到来的确认，而它的心跳只问跟随者已有的条目。etcd 的领导者会在最后发出的条目之后发送一个空的 AppendEntries（拉取请求 14633）。"
  variant.never_probes_full_window.heartbeat_after.says:
    "after {value}, what is known to match": "在 {value} 之后，即已知匹配之处"
  variant.never_steps_down.title:
    "Leads on in a newer term": "在更新的任期继续领导"
  variant.never_steps_down.story:
    "A deposed leader that learns of a newer term takes the number and keeps the office. It now writes entries of a term that somebody else leads, and two entries claim the same place.": "被取代的领导者得知更新的任期后，采用了那个编号，却仍然在任。于是它在别人领导的任期里写条目，两个条目争同一个位置。"
  variant.never_steps_down.steps_down.newer_term.question:
    "Is it a follower anyway?": "它本来就是跟随者吗？"
  variant.never_steps_down.steps_down.newer_term.no:
    "{node.name} is {node.role_words} and stays so, in term {message.term}": "{node.name} 是{node.role_words}，在任期 {message.term} 仍然如此"
  variant.next_index_goes_back.title:
    "Lets nextIndex fall to matchIndex": "让 nextIndex 落到 matchIndex"
  variant.next_index_goes_back.story:
    "An answer that was overtaken by a newer one draws nextIndex back to entries that are known to match. The log stays right, work is repeated, and code that relies on nextIndex > matchIndex breaks. Found in PySyncObj (issue 167) by SandTable, and in etcd's library, where a late refusal did it (etcd-io/raft, issue 148).": "被更新的答复超过的旧答复，把 nextIndex 拉回到已知匹配的条目。日志仍然正确，但活要重做，而依赖 nextIndex > matchIndex 的代码会出错。SandTable 在 PySyncObj（问题 167）中发现；etcd 的库也有，那里是一个迟到的拒绝造成的（etcd-io/raft，问题 148）。"
  variant.next_index_goes_back.next_index_after_success.says:
    "from {value}: right after what this answer vouches for": "从 {value} 起：紧接这个答复所担保之处"
  variant.operator_failover.title:
    "A person names the leader": "由人来指定领导者"
  variant.operator_failover.story:
    "The runbook before Raft: no elections, a pager, and an operator who decides that the old leader is gone and which server takes over. Until somebody acts there is no leader; and nothing makes sure that the chosen server has everything, or that the other one is really gone.": "Raft 之前的操作手册：没有选举，只有呼机和操作员，由他判定旧领导者不在了、由哪台服务器接手。在有人动手之前没有领导者；也没有什么能保证被选中的服务器拥有一切，或那一台真的不在了。"
  variant.operator_failover.may_campaign.timer_ran_out.question:
    "Did an operator declare the promotion?": "是操作员宣布提升的吗？"
  variant.operator_failover.may_campaign.timer_ran_out.yes:
    "an operator promotes {node.name}": "操作员提升 {node.name}"
  variant.operator_failover.may_campaign.timer_ran_out.no:
    "{node.name} waits for an operator": "{node.name} 在等待操作员"
  variant.overlapping_changes.title:
    "Begins a change before the last one is finished": "上一次变更未完成就开始下一次"
  variant.overlapping_changes.story:
    "If a server misses the first of two changes, two servers are added at once for it: a majority of the old three and a majority of the new five need not share a server.": "多一台，再多一台，对错过第一步的服务器来说就是一次多两台：旧三台的多数与新五台的多数不必有共同的成员。"
  variant.promise_counts_as_vote.title:
    "Counts a promise as a vote": "把承诺算成选票"
  variant.promise_counts_as_vote.story:
    "A pre-vote binds nobody: the server that gave it may vote for another the next moment. A candidate that counts late promises can win without a majority of votes. etcd tests for it (TestCandidateDeliversPreCandidateSelfVoteAfterBecomingCandidate).": "预投票不约束任何人：给出它的服务器下一刻就可以投给别人。把迟到的承诺算成选票的候选人，可能没有多数选票就获胜。etcd 对此有测试（TestCandidateDeliversPreCandidateSelfVoteAfterBecomingCandidate）。"
  variant.reads_before_applying.title:
    "Reads before it has applied": "应用之前就读"
  variant.reads_before_applying.story:
    "The read index says how new the answer has to be. A follower that is still applying, or has yet to receive the entries, would answer with an older state.": "读取索引说明答案必须有多新。还在应用、或还没收到条目的跟随者，会用更旧的状态来回答。"
  variant.reads_before_own_commit.title:
    "Reads before it knows what is committed": "不知道提交到哪里就读"
  variant.reads_before_own_commit.story:
    "A new leader holds all committed entries but does not know which they are until one of its own term commits. etcd (issue 7331) and TiKV (pull requests 6340, 9239) answered with older states.": "新的领导者持有全部已提交的条目，但在自己任期的条目提交之前，不知道是哪些。etcd（问题 7331）和 TiKV（拉取请求 6340、9239）因此回答过旧的状态。"
  variant.reads_without_asking.title:
    "Reads without asking anybody": "谁也不问就读"
  variant.reads_without_asking.story:
    "A leader that was cut off does not know that another one was elected, and answers with what was true before. Jepsen found etcd doing this in 2014, and d-engine did the same (issue 381).": "被切断的领导者不知道已选出另一位，仍用以前的事实来回答。Jepsen 在 2014 年发现 etcd 会这样；d-engine 也曾这样（问题 381）。"
  variant.refuses_repeated_request.title:
    "Refuses the candidate it voted for": "拒绝自己投过票的候选人"
  variant.refuses_repeated_request.story:
    "Requests and replies get lost, so a request may come twice, and the second answer must be the first. A voter that only asks whether it has voted refuses, and the vote is wasted. Reported for willemt/raft (pull request 116); PySyncObj does it too.": "请求和答复都会丢失，所以一个请求可能来两次，第二次的答复必须与第一次相同。只问自己是否投过票的投票者会拒绝，这一票就浪费了。willemt/raft 有此报告（拉取请求 116）；PySyncObj 也这样。"
  variant.refuses_repeated_request.may_grant_vote.one_vote.question:
    "Has it not voted yet?": "它还没有投过票吗？"
  variant.refuses_repeated_request.may_grant_vote.one_vote.no:
    "voted for {node.voted_for_name} in term {node.current_term} already, no matter who asks": "在任期 {node.current_term} 已投给 {node.voted_for_name}，不管是谁来要"
  variant.refuses_strangers.title:
    "Votes only for those it knows": "只投给认识的"
  variant.refuses_strangers.story:
    "A server that was just added may be the only one that can win: the others then have to vote for a server that their own configuration does not know yet. hashicorp/raft refuses them all the same, so that a removed server cannot disturb the others (pull request 526).": "刚加入的服务器可能是唯一能获胜的：那时其他服务器必须投给一台它们自己的配置还不认识的服务器。hashicorp/raft 仍然拒绝它们，免得被移除的服务器打扰其他服务器（拉取请求 526）。"
  variant.refuses_strangers.may_grant_vote.current_term.question:
    "Is the term current, and the candidate a member?": "任期是当前的，候选人也是成员吗？"
  variant.refuses_strangers.may_grant_vote.current_term.yes:
    "{request.term} ≥ {node.current_term}, and the configuration is {node.configuration.words}": "{request.term} ≥ {node.current_term}，配置是 {node.configuration.words}"
  variant.refuses_strangers.may_grant_vote.current_term.no:
    "the candidate is not one of {node.configuration.words}": "候选人不在 {node.configuration.words} 之中"
  variant.removed_leader_counts_itself.title:
    "Counts itself after it left": "离开之后仍算上自己"
  variant.removed_leader_counts_itself.story:
    "Until C_new is committed the removed leader goes on, but it is no part of the majority that it needs. With itself, one voter less than a majority is enough for it. etcd tests for it (confchange_v1_remove_leader).": "在 C_new 提交之前，被移除的领导者继续工作，但它不属于所需的多数。若算上自己，比多数少一个投票者也就够了。etcd 对此有测试（confchange_v1_remove_leader）。"
  variant.reuses_read_round.title:
    "Joins a round that began before the read": "加入在读取之前开始的一轮"
  variant.reuses_read_round.story:
    "The answers of that round may have been given before the read came, and arrive after it. etcd confirmed later reads by earlier answers (issue 20418).": "那一轮的答复可能在读取到来之前就已给出，而在之后到达。etcd 曾用更早的答复确认更晚的读取（问题 20418）。"
  variant.reuses_read_round.read_round.says:
    "number {value}, which is under way already": "编号 {value}，它已在进行"
  variant.revives_expired_session.title:
    "Revives an expired session": "让过期的会话重新开始"
  variant.revives_expired_session.story:
    "All replicas may forget a client at the same place of the log. But then its late retry has to be refused: to take it for a new client's first command executes it twice.": "所有副本可以在日志的同一处忘掉一个客户端。但此后必须拒绝它迟来的重试：把它当成新客户端的第一条命令，就会执行两次。"
  variant.revives_expired_session.forgets_sessions.says:
    "{value}: those whose last command is too many entries back": "{value}：最后的命令已隔太多条目的那些"
  variant.silent_to_old_leaders.title:
    "Does not tell a leader that its term has passed": "不告诉领导者它的任期已过"
  variant.silent_to_old_leaders.story:
    "A server comes back with a higher term. The others keep their leader and do not listen to it; it does not answer that leader; so nobody ever learns of its term, and it stays out for ever. etcd frees such a candidate since pull request 5468.": "一台服务器带着更高的任期回来。别人守着自己的领导者，不理它；它也不答复那位领导者；于是谁也不知道它的任期，它永远回不来。etcd 自拉取请求 5468 起会解救这样的候选人。"
  variant.silent_to_old_leaders.answers_old_leader.always.question:
    "Is its term current?": "它的任期是当前的吗？"
  variant.silent_to_old_pre_candidates.title:
    "Does not tell that a term has passed": "不告知任期已过"
  variant.silent_to_old_pre_candidates.story:
    "A server that lags by a term asks for pre-votes and never hears that it lags; with the others it never gets a majority together (etcd issues 8243 and 8501, canonical/raft issue 279).": "落后一个任期的服务器请求预投票，却从未得知自己落后；于是它与其他服务器总凑不成多数（etcd 问题 8243 和 8501，canonical/raft 问题 279）。"
  variant.silent_to_old_pre_candidates.answers_pre_vote.always.question:
    "Is it of a newer term?": "它属于更新的任期吗？"
  variant.skips_consistency_check.title:
    "Appends without the consistency check": "不作一致性检查就追加"
  variant.skips_consistency_check.story:
    "The leader says which entry comes before the new ones. A follower that does not compare puts them behind whatever it has: behind a gap, or behind entries of another leader.": "领导者说明了新条目之前是哪个条目。不作比较的跟随者把它们接在自己所有的后面：隔着空缺，或接在另一位领导者的条目之后。"
  variant.skips_in_batches.title:
    "Applies the last entry of a batch only": "一批中只应用最后一个条目"
  variant.skips_in_batches.story:
    "As long as entries are committed one at a time nobody notices. When several become committed at once, all but the last are passed over, and the state machines part.": "只要条目逐个提交，谁也不会察觉。一次提交好几个时，除最后一个外都被跳过，状态机就分道扬镳。"
  variant.skips_in_batches.applies_next.says:
    "with {value} at once; lastApplied was {node.last_applied}": "一次应用到 {value}；lastApplied 原为 {node.last_applied}"
  variant.snapshot_drops_suffix.title:
    "Throws away what follows a snapshot": "丢掉快照之后的内容"
  variant.snapshot_drops_suffix.story:
    "When the log holds the snapshot's last entry, what comes after it is still wanted: the follower may have acknowledged it, and a commit may rest on it. Camunda lost entries like this (issue 6092).": "如果日志里有快照的最后一个条目，其后的内容仍然需要：跟随者可能确认过它，提交可能就靠它。Camunda 就这样丢过条目（问题 6092）。"
  variant.snapshot_drops_suffix.retains_entries.same_entry.question:
    "Is there anything to keep?": "有什么要保留的吗？"
  variant.snapshot_drops_suffix.retains_entries.same_entry.yes:
    "there is": "有"
  variant.snapshot_drops_suffix.retains_entries.same_entry.no:
    "the whole log goes": "整个日志都删掉"
  variant.snapshot_forgets_configuration.title:
    "Leaves the configuration out of the snapshot": "快照里漏掉配置"
  variant.snapshot_forgets_configuration.story:
    "The configuration entries go with the log that the snapshot replaces, so the latest of them belongs into it. A server that restarts from a snapshot without it, or receives one, is back in a cluster that no longer exists (RATIS-1128; swarmkit, pull request 238).": "配置条目随快照所取代的日志一起消失，所以其中最新的那个必须放进快照。没有它，从快照重启或收到快照的服务器就回到了早已不存在的集群（RATIS-1128；swarmkit，拉取请求 238）。"
  variant.snapshot_forgets_configuration.snapshot_contents.says:
    "keys, values and sessions as of index {index}, and the configuration of the snapshot before": "截至索引 {index} 的键、值和会话，以及上一份快照的配置"
  variant.snapshot_keeps_conflict.title:
    "Keeps a conflicting log behind a snapshot": "在快照之后保留冲突的日志"
  variant.snapshot_keeps_conflict.story:
    "If the entry at the snapshot's last index is another one, all that follows is of another history and has to go. hashicorp/raft kept it, and was sent the snapshot again and again (issue 697).": "如果快照最后索引处是另一个条目，其后的一切都属于另一段历史，必须作废。hashicorp/raft 保留了它，于是一次又一次地收到同一份快照（问题 697）。"
  variant.snapshot_of_unapplied.title:
    "Puts uncommitted entries into a snapshot": "把未提交的条目放进快照"
  variant.snapshot_of_unapplied.story:
    "A snapshot stands for the state up to its last index. If that is the end of the log, what was not applied yet is neither in the state nor in the log any more, here and wherever the snapshot is sent; and what is not committed can no longer be overwritten.": "快照代表直到其最后索引的状态。如果把它做到日志末尾，还没有应用的内容就既不在状态里，也不在日志里，不论在这里还是在快照发往之处；而未提交的内容再也不能被覆盖。"
  variant.snapshot_of_unapplied.snapshot_index.says:
    "up to {value}, the end of the log; committed is {node.commit_index}": "至 {value}，日志的末尾；已提交的是 {node.commit_index}"
  variant.snapshot_without_sessions.title:
    "Leaves the sessions out of the snapshot": "快照里漏掉会话"
  variant.snapshot_without_sessions.story:
    "The sessions are part of the state: with them a retry is recognized. A server that was restored from a snapshot without them executes a command a second time, and the others do not.": "会话是状态的一部分：靠它们认出重试。从没有会话的快照恢复的服务器会把一条命令再执行一次，而其他服务器不会。"
  variant.snapshot_without_sessions.snapshot_contents.says:
    "keys, values and the configuration, as of index {index}, and no sessions": "截至索引 {index} 的键、值和配置，没有会话"
  variant.stuck_on_old_terms.title:
    "Stops committing at an entry of an earlier term": "遇到早先任期的条目就停止提交"
  variant.stuck_on_old_terms.story:
    "Entries of earlier terms are committed together with the first of the own term. A loop that stops at them instead of passing over them never commits anything again. Found in raftos (pull request 30).": "早先任期的条目与自己任期的第一个条目一起提交。遇到它们就停下、而不是越过的循环，从此什么也不提交。见于 raftos（拉取请求 30）。"
  variant.stuck_on_old_terms.may_commit.own_term.question:
    "Is the first uncommitted entry of the leader's own term?": "第一个未提交的条目属于领导者自己的任期吗？"
  variant.stuck_on_old_terms.may_commit.own_term.yes:
    "everything after commitIndex {node.commit_index} is of term {node.current_term}": "commitIndex {node.commit_index} 之后的都属于任期 {node.current_term}"
  variant.stuck_on_old_terms.may_commit.own_term.no:
    "the entry after commitIndex {node.commit_index} is of a term before {node.current_term}": "commitIndex {node.commit_index} 之后的条目属于 {node.current_term} 之前的任期"
  variant.term_from_snapshot.title:
    "Goes back to the term of a snapshot": "退回到快照的任期"
  variant.term_from_snapshot.story:
    "The snapshot's last entry is of an earlier term. A server that goes back to it can vote again in terms in which it has voted. willemt/raft did (SandTable, depth 23).": "快照最后的条目属于更早的任期。退回到它的服务器，可以在已投过票的任期里再次投票。willemt/raft 就是这样（SandTable，深度 23）。"
  variant.term_from_snapshot.term_after_snapshot.says:
    "{value}, the term of the snapshot's last entry": "{value}，快照最后一个条目的任期"
  variant.truncates_always.title:
    "Truncates without a conflict": "没有冲突也截断"
  variant.truncates_always.story:
    "As long as messages arrive in order it is the same. A late copy of an early message then removes what came after it, although the leader counts on it and may have committed it. Found in raftos (issue 26) by SandTable; PySyncObj does it and is saved by links that keep order.": "只要消息按次序到达，结果都一样。早先消息的迟到副本会删除其后的条目，而领导者还指望着它们，也许已经提交。SandTable 在 raftos 中发现（问题 26）；PySyncObj 也这样做，靠保持次序的链路才没有出事。"
  variant.truncates_always.merged_log.says:
    "everything after {request.prev_log_index} is replaced, whether it conflicts or not": "{request.prev_log_index} 之后的全部被替换，不管是否冲突"
  variant.trusts_leader_commit.title:
    "Commits beyond what it has received": "提交超出自己所收到的"
  variant.trusts_leader_commit.story:
    "leaderCommit speaks of the leader's log. A follower that has not received that far yet, or still holds other entries there, must not take it for its own: it would commit, and apply, what it does not have or what was never committed.": "leaderCommit 说的是领导者的日志。还没有收到那里、或那里还是别的条目的跟随者，不能当成自己的：它会提交并应用自己没有的，或从未提交过的内容。"
  variant.trusts_leader_commit.follower_commit_index.says:
    "{value}: leaderCommit is {request.leader_commit}, wherever the logs part": "{value}：leaderCommit 是 {request.leader_commit}，不管日志从哪里分开"
  variant.votes_before_fsync.title:
    "Sends its vote before the disk has it": "落盘之前就发出选票"
  variant.votes_before_fsync.story:
    "The reply and the write race. If the server crashes between the two, the candidate counts a vote that the voter has forgotten and gives again. Seen in robustmq (pull request 2039).": "答复与写盘在赛跑。如果服务器在两者之间崩溃，候选人算进去的一票，投票者已经忘掉，还会再投。见于 robustmq（拉取请求 2039）。"
  variant.votes_for_any_log.title:
    "Votes without comparing logs": "不比较日志就投票"
  variant.votes_for_any_log.story:
    "A server grants its vote to whoever asks first in a term. A candidate that slept through the last commits can win, and as leader makes everyone else's log equal to its own.": "服务器在一个任期里把票投给第一个来要的。睡过了最近几次提交的候选人也能获胜，当上领导者后又让所有人的日志与它一样。"
  variant.votes_twice.title:
    "Grants more than one vote in a term": "在一个任期投出不止一票"
  variant.votes_twice.story:
    "With one vote for each server and term, two majorities would have to share a voter, so at most one candidate wins. A server that votes for all of them can make two of them leaders of the same term.": "每台服务器每个任期一票，两个多数就必有一个共同的投票者，所以至多一位候选人获胜。给所有人都投票的服务器，可以让同一任期出现两位领导者。"
  variant.votes_under_lease.title:
    "Votes although its leader has a lease": "领导者有租约仍去投票"
  variant.votes_under_lease.story:
    "A lease (dissertation 6.4.1) rests on voters that keep their leader for a minimum election timeout. A voter that does not lets a new leader be elected inside the old one's lease.": "租约（博士论文 6.4.1）靠的是投票者在最短选举超时内不换领导者。不守这一条的投票者，会让新的领导者在旧租约之内当选。"
  variant.waits_after_refusing.title:
    "Grows patient by refusing": "因为拒绝而变得有耐心"
  variant.waits_after_refusing.story:
    "A server whose log is too short to win keeps asking, and each request restarts the others' timers, so that those who could win never stand. Only a granted vote is a reason to wait (etcd issue 12959).": "日志太短、赢不了的服务器不停地请求，每次请求都让别人的计时器重来，于是能赢的从不参选。只有投出了的票才是等待的理由（etcd 问题 12959）。"

  # Learning platforms.
  pages.lti_title:
    "The lab inside your learning platform": "在你的学习平台里使用实验室"
  pages.lti_in_short:
    "Enter these addresses where Canvas, Moodle or another platform asks for them (LTI 1.3).": "在 Canvas、Moodle 或其他平台要求填写的地方输入这些地址（LTI 1.3）。"
  pages.lti_not_safe:
    "This page was not opened over HTTPS.": "这个页面不是通过 HTTPS 打开的。"
  pages.lti_not_safe_says:
    "Platforms need addresses that begin with https://.": "平台需要以 https:// 开头的地址。"
  pages.lti_target:
    "Tool URL, target link URI": "工具 URL（Tool URL、target link URI）"
  pages.lti_login:
    "Initiate login URL, OpenID Connect initiation URL": "登录发起 URL（Initiate login URL、OpenID Connect initiation URL）"
  pages.lti_redirect:
    "Redirection URI": "重定向 URI（Redirection URI）"
  pages.lti_keys:
    "Public keyset URL, JWK URL": "公钥集 URL（Public keyset URL、JWK URL）"
  pages.lti_selection:
    "Content selection URL, deep linking URL": "内容选择 URL（Content selection URL、deep linking URL）"
  pages.lti_canvas:
    "For Canvas, all of them in one file": "给 Canvas：全部在一个文件里"
  pages.lti_then:
    "Then tell the lab about the platform": "然后把平台告诉实验室"
  pages.lti_then_says:
    "The platform now shows a client ID and a deployment ID. On the machine of the lab, run one of these:": "平台现在会显示客户端 ID（client ID）和部署 ID（deployment ID）。在实验室所在的机器上运行其中一条："
  pages.choose_title:
    "Add the lab to your course": "把实验室加入你的课程"
  pages.project:
    "Project": "项目"
  pages.own_raft:
    "A Raft of their own": "自己写一个 Raft"
  pages.taken:
    "Students take it": "学生怎么做"
  pages.taken_alone:
    "alone, in their own time": "各自在自己的时间里做"
  pages.taken_together:
    "together, in a class that you lead": "在你主持的课堂上一起做"
  pages.link_name:
    "Name of the link": "链接名称"
  pages.link_name_in_short:
    "If you leave it empty, the link has the name of the lesson or scenario.": "留空则使用课程或场景的名称。"
  pages.add_to_course:
    "Add to the course": "加入课程"
  pages.back_to_course:
    "Back to your course": "回到你的课程"
  pages.registered:
    "The lab is registered": "实验室已注册"
  pages.registered_in_short:
    "You can close this page.": "可以关闭这个页面了。"
  pages.going_on:
    "Opening the lab": "正在打开实验室"
  pages.continue_:
    "Continue": "继续"
  pages.window_title:
    "The lab needs a window of its own": "实验室需要单独的窗口"
  pages.window_in_short:
    "Your browser blocks cookies inside the pages of other sites.": "你的浏览器不允许在其他网站的页面里使用 cookie。"
  pages.open_window:
    "Open the lab in a new window": "在新窗口中打开实验室"
  errors.opens_in_course:
    "Open this homework from your course.": "请从你的课程里打开这份作业。"
  launches.title:
    "The lab could not be opened from your course": "没能从你的课程打开实验室"
  launches.again:
    "Go back to your course and click the link again. If it still fails, show this page to your instructor.": "请回到课程，再点一次链接。如果还是不行，把这个页面给老师看。"
  launches.not_a_login:
    "This address is only for learning platforms, and something is missing in the request.": "这个地址只供学习平台使用，而且请求里缺了内容。"
  launches.unknown_platform:
    "The platform {issuer} is not registered here, or its client ID is another.": "平台 {issuer} 没有在这里注册，或者它的客户端 ID 不同。"
  launches.bad_state:
    "This launch did not begin here, or the server has restarted since.": "这次打开不是从这里开始的，或者服务器在此期间重启过。"
  launches.login_expired:
    "This launch took too long.": "这次打开花的时间太长。"
  launches.launched_before:
    "This launch was used before.": "这次打开已经用过了。"
  launches.other_browser:
    "This launch began in another browser, or your browser blocks cookies.": "这次打开是在另一个浏览器里开始的，或者你的浏览器不允许 cookie。"
  launches.platform_refused:
    "Your platform did not log you in: {reason}.": "你的平台没有让你登录：{reason}。"
  launches.not_a_token:
    "What the platform sent cannot be read.": "平台发来的内容无法读取。"
  launches.bad_signature:
    "{name} did not sign this launch.": "这次打开没有 {name} 的签名。"
  launches.unknown_key:
    "{name} does not have the key that signed this launch.": "给这次打开签名的密钥不是 {name} 的。"
  launches.platform_silent:
    "The platform's keys are out of reach: {reason}.": "无法取得平台的密钥：{reason}。"
  launches.token_expired:
    "This launch has expired.": "这次打开已经过期。"
  launches.token_from_the_future:
    "This launch is from the future. The clock of the platform or of this server is wrong.": "这次打开来自未来。平台或本服务器的时钟不对。"
  launches.bad_issuer:
    "This launch does not come from {name}.": "这次打开不是来自 {name}。"
  launches.bad_audience:
    "This launch is for another tool.": "这次打开是给另一个工具的。"
  launches.bad_azp:
    "This launch was made for another tool.": "这次打开是为另一个工具生成的。"
  launches.bad_nonce:
    "This launch answers another login.": "这次打开回应的是另一次登录。"
  launches.claim_missing:
    "The platform did not send {claim}.": "平台没有发来 {claim}。"
  launches.nobody:
    "who you are": "你的身份"
  launches.bad_version:
    "This launch has the version {version} of LTI. The lab knows 1.3.0.": "这次打开用的是 LTI {version}。实验室只认识 1.3.0。"
  launches.bad_message:
    "The lab does not know the message {message}.": "实验室不认识消息 {message}。"
  launches.unknown_deployment:
    "The deployment {deployment} of {name} is not registered here.": "{name} 的部署 {deployment} 没有在这里注册。"
  launches.bad_target:
    "The platform launched another address than it announced.": "平台打开的地址与它事先说的不同。"
  launches.not_our_address:
    "The platform launches another address than {home}, where the lab is.": "平台打开的不是实验室的地址 {home}。"
  launches.no_class_yet:
    "The class has not begun yet. Click the link again when it has.": "课堂还没有开始。开始后再点一次链接。"
  launches.teachers_only:
    "Only those who teach the course can add links to it.": "只有这门课的老师才能添加链接。"
  launches.no_links_wanted:
    "Your platform takes no links to tools here.": "你的平台在这里不接受工具链接。"
  launches.bad_return:
    "{name} wants the answer at {url}, which is not registered as one of its addresses.": "{name} 要求把答复发到 {url}，但这不是它注册过的地址。"
  launches.not_registered:
    "{name} and the lab could not register each other: {reason}.": "{name} 和实验室没能互相注册：{reason}。"
  launches.registers_another:
    "This invitation is for {name} alone.": "这份邀请只给 {name}。"
  launches.homework_unavailable:
    "This homework is no longer available": "这份作业已无法打开"
  launches.homework_deleted:
    "The work for this link was deleted on {date}. Grades in the course are unchanged.": "这个链接的作业已于 {date} 删除。课程里的成绩没有改变。"
  launches.homework_long_past:
    "This link was due on {date}, and the server has no work for it. Grades in the course are unchanged.": "这个链接的截止日期是 {date}，服务器上没有它的作业。课程里的成绩没有改变。"
  launches.ask_about_homework:
    "If you need to see your work or do it again, ask your instructor.": "如果需要查看或重做作业，请联系老师。"
  launches.add_new_link:
    "To set this homework again, add a new link to the course. To see the old work, ask the server's operator to restore a backup.": "要重新布置这份作业，请在课程里添加新的链接。要查看以前的作业，请让服务器管理员恢复备份。"
  launches.choose_new_date:
    "If you copied this course, select the link's content again with a new due date, or add a new link. To see old work, ask the server's operator to restore a backup.": "如果这门课程是复制来的，请重新选择链接的内容并设置新的截止日期，或添加新的链接。要查看以前的作业，请让服务器管理员恢复备份。"
  launches.nothing_chosen:
    "Your instructor has not chosen yet what this link opens.": "老师还没有选好这个链接打开什么。"
