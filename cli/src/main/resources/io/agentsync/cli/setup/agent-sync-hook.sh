#!/bin/sh
#
# Reports to agent-sync when a coding agent calls a tool, starts waiting for a person, resumes work,
# ends its turn, or exits. Claude Code, Codex and Gemini CLI call this script as a hook, with the event
# as JSON on stdin:
#
#   agent-sync-hook.sh EVENT
#
# The script finds the agent that is registered with the event's session ID, or else with the client's
# process, and appends one record to that agent's journal. If other agents are waiting for the agent,
# the script also prints one line for the user when a prompt opens, and one reminder for the model when
# it ends its turn. Other agents can read the journal, so values that may be secrets are masked first.
# The script does not need Java, and always exits with 0.

exec 3>&1 >/dev/null 2>&1

# Bytes, not characters: awk has to truncate text without leaving invalid UTF-8.
export LC_ALL=C

# Sets $store by the same rules as sync-diag.
find_store() {
  store=${AGENT_SYNC_STORE-}
  case $store in
    file:*) store=$(decode "${store#file:}") && return ;;
    # A server has no files to read, and its password must not appear in the arguments of awk.
    *://*) store=/dev/null && return ;;
    *[![:space:]]*) return ;;
  esac
  top=$(cd "${CLAUDE_PROJECT_DIR:-.}" && pwd -P)
  while [ -n "$top" ] && [ ! -f "$top/.git" ] && [ ! -f "$top/.git/HEAD" ]; do
    top=${top%/*}
  done
  git=$top/.git
  if [ -f "$git" ]; then # a worktree: "gitdir: PATH"
    read -r _ git <"$git"
    [ "$git" != "${git#/}" ] || git=$top/$git
  fi
  if [ -f "$git/commondir" ]; then
    read -r common <"$git/commondir"
    [ "$common" != "${common#/}" ] || common=$git/$common
    git=$common
  fi
  store=$git/agent-sync
  [ ! -d "$store" ] || return
  case ${XDG_STATE_HOME-} in
    /*) store=$XDG_STATE_HOME/agent-sync && return ;;
  esac
  case ${HOME-} in
    /*) store=$HOME/.local/state/agent-sync && return ;;
  esac
  # macOS has no getent. In both formats, the home directory is the last field but one.
  store=$({ getent passwd "$(id -u)" || id -P; } | awk -F: '{ print $(NF - 1) }')/.local/state/agent-sync
}

# Prints the path in a URI.
decode() {
  printf %s "$1" | awk '{
    sub(/^\/\/(localhost)?/, "")
    while (match($0, /%[0-9A-Fa-f][0-9A-Fa-f]/)) {
      high = index("123456789ABCDEF", toupper(substr($0, RSTART + 1, 1)))
      low = index("123456789ABCDEF", toupper(substr($0, RSTART + 2, 1)))
      printf "%s%c", substr($0, 1, RSTART - 1), 16 * high + low
      $0 = substr($0, RSTART + 3)
    }
    printf "%s", $0
  }'
}

# The rest is one program for awk, in nine parts.

json='
  BEGIN {
    # One character in a JSON text: ASCII, an escape, or valid UTF-8. Anything else would damage the
    # journal.
    more = "[\200-\277]"
    character = "^([]-~ !#-[]|\\\\[\"\\\\/t]|[\302-\337]" more \
      "|\340[\240-\277]" more "|[\341-\354\356\357]" more more "|\355[\200-\237]" more \
      "|\360[\220-\277]" more more "|[\361-\363]" more more more ")"
  }

  # Returns the beginning of the first field of that name, as far as it fits a pattern.
  function field(json, name, pattern) {
    if (!match(json, "\"" name "\"[ \t]*:[ \t]*" pattern)) return ""
    json = substr(json, RSTART, RLENGTH)
    sub(/^[^:]*:[ \t]*/, "", json)
    return json
  }

  # Returns an ID, a name or a path.
  function word(json, name) {
    return substr(field(json, name, "\"[^\"]*"), 2)
  }

  # Returns the first line of a text, at most 200 characters, as it is written in JSON.
  function text(json, name,  found, count) {
    if (!match(json, "\"" name "\"[ \t]*:[ \t]*\"")) return ""
    json = substr(json, RSTART + RLENGTH, 2000)
    for (count = 0; count < 200 && match(json, character); count++) {
      found = found substr(json, 1, RLENGTH)
      json = substr(json, RLENGTH + 1)
    }
    return found (json ~ /^"/ ? "" : "...")
  }
'

# ClientProcesses matches masked commands with running processes, and has to know the mask.
secrets='
  BEGIN {
    MASK = "***"
    APOSTROPHE = "\047"
    # While a text is masked, a backslash is this byte, which needs no escaping in a pattern.
    BACKSLASH = "\001"
    escape[BACKSLASH] = "\\\\"
    escape["\""] = "\\\""
    escape["\t"] = "\\t"

    QUOTE = "[\001\"\047]"
    START = "[ \t\"\047=]"
    SECRET = "(token|secret|pass(word|wd|phrase)?|pwd?|key|auth(orization)?|cred(ential)?|cookie|bearer|jwt|signature)s?"
    SECRET_NAME = SECRET "([-_.][-_.a-z0-9]*)?"
    # What stands before a secret: password: X, --api-key X, aws_secret_access_key X, Bearer X.
    LABEL = "(" SECRET_NAME QUOTE "*[ \t]*[:=]" \
      "|" START "-[-_.a-z0-9]*" SECRET_NAME QUOTE "*[ \t]" \
      "|_[a-z]*" SECRET "[ \t]" \
      "|bearer[ \t]|authorization:[ \t]*[a-z]+[ \t])[ \t]*$"
    KNOWN_TOKEN = "^(gh[pousr]_|github_pat_|glpat-|xox[a-z]-|sk[-_][a-zA-Z0-9]+[-_]?[a-zA-Z0-9][a-zA-Z0-9]|AKIA|AIza|eyJ|AQ[.]|ABSK|bedrock-api-key-|ya29[.])"
    # What stands before the secret part of a webhook URL.
    WEBHOOK = "(hooks[.]slack[.]com/[a-z]+/|/api/(v[0-9]+/)?webhooks/[0-9]+/|office[.]com/webhook(b2)?/" \
      "|/hooks/catch/[0-9]+/|/bot[0-9]+:)$"
    ANY_WEBHOOK = "https?://(hooks?[.][^ \t]*|[^ \t]*/((web)?hooks?|with/key))/$"
  }

  # Returns a text of the event as text() does, but without secrets. Every text that is stored goes
  # through here. It masks before it shortens, because half a URL does not look like a password.
  function masked(name,  line, complete) {
    if (!match(input, "\"" name "\"[ \t]*:[ \t]*\"")) return ""
    line = substr(input, RSTART + RLENGTH, 2000)
    gsub(/\\\\/, BACKSLASH, line)
    gsub(/\\"/, "\002", line)
    gsub(/\\t/, "\t", line)
    gsub(/\\\//, "/", line)
    if (match(line, /["\\]/)) {
      complete = substr(line, RSTART, 1) == "\""
      line = substr(line, 1, RSTART - 1)
    }
    gsub("\002", "\"", line)
    return text("\"text\":\"" mask_words(mask_urls(line, complete)) (complete ? "\"" : ""), "text")
  }

  # Masks the password in user:password@host, and the token in https://token@host.
  function mask_urls(line, complete,  done) {
    if (!complete && match(line, /:\/\/[^ \t\/]*$/)) line = substr(line, 1, RSTART + 2) MASK
    while (match(line, /:\/\/[^ \t\/:]*:[^ \t]*@|https?:\/\/[^ \t\/:]+@|[a-zA-Z0-9]:[^ \t\/]+@/)) {
      done = done substr(line, 1, RSTART - 1)
      line = substr(line, RSTART)
      done = done user_of(substr(line, 1, RLENGTH)) MASK "@"
      line = substr(line, RLENGTH + 1)
    }
    return done line
  }

  function user_of(credentials) {
    if (credentials ~ /:\/\/[^\/:]*:/) sub(/:[^\/].*|:\/[^\/].*/, ":", credentials)
    else if (!sub(/:\/\/.*/, "://", credentials)) sub(/:.*/, ":", credentials)
    return credentials
  }

  # Masks from the start of each secret to the end of its shell word, and escapes the text for JSON.
  function mask_words(line,  out, i, c, open, hiding, closers, literal) {
    for (i = 1; i <= length(line); i++) {
      c = substr(line, i, 1)
      if (hiding && open == "" && !literal && c ~ /[ \t;&|]/) {
        out = out closers
        hiding = 0
      } else if (!hiding && c !~ /[ \t]/ && (open != "" || c !~ /[;&|]/) && starts_secret(line, i)) {
        out = out MASK
        closers = open == "\"" ? escape[open] : substr(open, 1, open == APOSTROPHE)
        hiding = 1
      }
      if (!hiding) out = out (c in escape ? escape[c] : c)
      if (!literal) open = still_open(open, line, i)
      literal = !literal && c == BACKSLASH && index(open, APOSTROPHE) != 1
    }
    return hiding ? out closers : out
  }

  # Returns the quotes and parentheses that remain to be closed after a character, innermost first.
  function still_open(open, line, i,  c, inner, previous) {
    c = substr(line, i, 1)
    inner = substr(open, 1, 1)
    previous = substr(" " line, i, 1)
    if (c == inner) return substr(open, 2)
    if (inner == APOSTROPHE) return open
    if (c == "(" && (previous == "$" || inner == ")" || (previous == "=" && inner == ""))) return ")" open
    if (c == "\"" || c == "`") return c open
    if (c != APOSTROPHE || inner == "\"") return open
    # In a question, an apostrophe may be part of an English word.
    return previous substr(line, i + 1, 3) ~ /^[a-zA-Z](t|s|d|m|re|ve|ll) / ? open : c open
  }

  function starts_secret(line, i,  before, rest) {
    before = substr(" " line, i > 80 ? i - 79 : 1, i > 80 ? 80 : i)
    rest = substr(line, i, 200)
    if (before ~ /[^-a-zA-Z0-9_]$/ && rest ~ KNOWN_TOKEN) return 1
    if (before ~ WEBHOOK) return 1
    if (before ~ ANY_WEBHOOK && match(rest, /^[-_a-zA-Z0-9]+/) && RLENGTH >= 20) return 1
    if (before ~ (START "-p[ \t]*$") && line ~ /mysql|mariadb|mongo|sshpass|login/) return 1
    if (before !~ /[ \t:=]$/) return 0
    if (before ~ (START "-a[ \t]+$") && line ~ /redis-cli/) return 1
    if (before ~ (START "(-[a-zA-Z]*[uU][ \t]*|--(proxy-)?user[ \t=]+)[^ \t:]*:$")) return 1
    if (tolower(before) ~ LABEL) return 1
    # Any assignment, but not --option=value or a comparison with ==.
    return before ~ /[]a-zA-Z0-9_+]=$/ && before !~ (START "--[-a-zA-Z0-9]+=$") && rest !~ /^=/
  }
'

events='
  # Returns what the client needs from a person, or "" if it is working. These strings are stored,
  # and both this script and the library match on how they begin.
  function needed(  tool, object) {
    if (event == "Interrupt" || notice == "idle_prompt") return NEXT_TASK
    if (event == "Elicitation" || notice ~ /^(elicitation(_url)?_dialog|agent_needs_input)$/) return "an answer"
    if (event == "StopFailure") {
      object = masked("error")
      if (object ~ /limit|billing/) return "help: it has reached a usage limit"
      return "help: a model request failed" (object == "" ? "" : " with " object)
    }
    if (event ~ /^(Stop|AfterAgent)$/) return ends_with_question() ? "an answer" : ""

    tool = masked("tool_name")
    if (tool ~ /^(AskUserQuestion|ask_user)$|request_user_input$/ && event !~ /^(Post|After)/) {
      return "an answer: " masked("question")
    }
    if (event != "PermissionRequest" && notice !~ /^(permission_prompt|ToolPermission)$/) return ""
    if (tool == "ExitPlanMode") return "approval of its plan"
    if (tool == "apply_patch") return "permission to change files"
    if ((object = masked("command")) != "") return "permission to run " object
    if (tool == "") return (object = masked("message")) == "" ? "permission" : object
    if ((object = masked("file_path")) == "") object = masked("url")
    return "permission to use " tool (object == "" ? "" : " on " object)
  }

  function ends_with_question() {
    return field(input, "(last_assistant_message|prompt_response)", "\"([^\"\\\\]|\\\\.)*\"") ~ /\?[*_ ]*(\\n)*"$/
  }

  # Returns whether the event comes from a tool that runs while a prompt is open, as in a subagent.
  function is_beside(request,  state) {
    if (event !~ /Tool/) return 0
    if (request ~ /^permission to run / && request != "permission to run " masked("command")) {
      if (event ~ /^(Post|After)/ || word(input, "agent_id") != "") return 1
    }
    getline state < (ENVIRON["CLAUDE_SESSIONS"] "/" client ".json")
    return word(state, "status") == "waiting"
  }
'

processes='
  # Numbers the ancestors of this process. The client is the first one that is not a shell.
  function find_ancestors(  pid, ancestors) {
    portable = ENVIRON["AGENT_SYNC_TEST_PLATFORM"] == "portable" || !read_stat(parent)
    if (portable) read_ps()
    for (pid = parent; pid > 0 && !(pid in rank); pid = parent_of[pid]) {
      if (portable ? !(pid in parent_of) : !read_stat(pid)) return
      if (!client) client_rank = ancestors + 1
      if (!client && program_of[pid] !~ /^((ba|da|a|k|mk|z|fi|tc)?sh|busybox)$/) client = pid
      rank[pid] = ++ancestors
    }
  }

  # Reads one process from /proc, and returns whether it is there.
  function read_stat(pid,  stat, line, fields) {
    while ((getline line < ("/proc/" pid "/stat")) > 0) stat = stat line
    close("/proc/" pid "/stat")
    if (!match(stat, /\(.*\) /)) return 0
    program_of[pid] = substr(stat, RSTART + 1, RLENGTH - 3)
    split(substr(stat, RSTART + RLENGTH), fields, " ")
    parent_of[pid] = fields[2]
    start_of[pid] = fields[20]
    return 1
  }

  # Reads all processes from lines like "71 1 Sun Mar  9 08:00:00 2025 /bin/zsh".
  function read_ps(  ps, line, fields, month) {
    ps = "TZ=UTC0 ps -A -ww -o pid= -o ppid= -o lstart= -o comm="
    while ((ps | getline line) > 0) {
      if (split(line, fields, " ") < 8) continue
      parent_of[fields[1]] = fields[2]
      month = (index("JanFebMarAprMayJunJulAugSepOctNovDec", fields[4]) + 2) / 3
      start_of[fields[1]] = seconds(fields[7] "-" month "-" fields[5] "T" fields[6]) - seconds("1970-01-01")
      # macOS shows the path of a program, and a dash before a login shell.
      sub(/^[^:]*:[0-9:]+ +[0-9]+ +(.*\/)?-?/, "", line)
      sub(/ +$/, "", line)
      program_of[fields[1]] = line
    }
    close(ps)
  }

  # Returns the number of a registered process, "PID,STARTED", among the ancestors, or 0 if it is not one.
  # The start time distinguishes processes with the same ID.
  function rank_of(registered,  part, apart) {
    split(registered, part, ",")
    if (!(part[1] in rank)) return 0
    if (!portable) return part[2] == start_of[part[1]] ? rank[part[1]] : 0
    # Java records milliseconds since 1970, but ps shows whole seconds and may round differently.
    apart = part[2] / 1000 - start_of[part[1]]
    return apart > -2 && apart < 2 ? rank[part[1]] : 0
  }

  # Returns a command that prints the arguments of a process, one per line. With ps, a space ends one, too.
  function arguments_of(pid) {
    if (portable) return "ps -ww -o args= -p " pid " | tr \" \" \"\\n\""
    return "tr \"\\0\" \"\\n\" </proc/" pid "/cmdline"
  }
'

agents='
  # Reads the current registration of an agent.
  function read_agent(file,  line, before, starter, last) {
    while ((getline line < file) > 0) {
      if (line ~ /^\{"kind":"(journal|register)"/) {
        if (word(line, "replaces") != registration[file]) continue
        registration[file] = word(line, "op")
        conversation[file] = word(line, "agent-sync\\.conversation")
        before = process[file]
        process[file] = field(line, "pid", "[0-9]+") "," field(line, "started", "[0-9]+")
        if (process[file] != before) {
          last = ""
          # exec registers itself as the starter first; an MCP server names its client.
          by_exec[file] = starter || word(line, "client") == ""
        }
        starter = line ~ /"starter":true/
      } else if (!index(line, "\"registration\":\"" registration[file] "\"")) {
        continue
      }
      if (line ~ /^\{"kind":"deregister"/) registration[file] = process[file] = conversation[file] = ""
      if (line ~ /^\{"kind":"(journal|status)"/) last = line
      if (is_tool_call(line)) tool_calls[file, ++tool_call_count[file]] = line
      else if (line ~ /^\{"kind":"status"/) last_report[file] = line
    }
    close(file)
    status[file] = word(last, "status")
    needing[file] = text(last, "needs")
    proposal[file] = field(last, "proposal", "\\{(\"([^\"\\\\]|\\\\.)*\"|[^\"{}])*\\}")
  }

  # Returns how far an agent is from the event: 0 for its conversation, NONE if it is another one.
  function distance(file,  place) {
    if (conversation[file] != "" && session != "") return conversation[file] == session ? 0 : NONE
    if (!(place = rank_of(process[file]))) return NONE
    if (place <= client_rank) return place
    # Above a client there may be another one, and above a shared server any of its terminals.
    return by_exec[file] && !is_shared_server() ? place : NONE
  }

  function is_shared_server() {
    return system(arguments_of(client) " | grep -qx app-server") == 0
  }

  # Adds the agents of current jobs to the arguments. A running agent sends a heartbeat every 20 seconds.
  function add_job_agents(  recent, file) {
    recent = "cd \"$STORE\" && ls jobs | sed -n \"s|^\\(.*\\)[.]jsonl\\$|runs/\\1/jobagents|p\" |" \
      " xargs sh -c \"find /dev/null \\\"\\$@\\\" -name \\\"*.jsonl\\\" -mmin -60\" sh"
    while ((recent | getline file) > 0) {
      ARGV[journals++] = ENVIRON["STORE"] "/" file
      job_directory[ENVIRON["STORE"] "/" file] = substr(file, 1, match(file, /\/jobagents\/[^\/]*$/) - 1)
    }
    close(recent)
  }

  # Returns the ID in the file name of a journal.
  function id_of(file) {
    sub(/.*\//, "", file)
    sub(/(~[0-9a-f]+)?\.jsonl$/, "", file)
    gsub(/,/, "/", file)
    gsub(/;/, ":", file)
    return file
  }
'

waits='
  # Sets longest_wait to a sentence about the agents that are waiting for this one, wait_point to their
  # sync point or gather, wait_id to the ID of their first record, and wait_tool to the tool that would end
  # their wait. Sets arrived if this agent is itself waiting.
  function find_waits(agent_file,  agent, places, journals, file) {
    agent = id_of(agent_file)
    job = job_directory[agent_file]
    # The name goes into a command.
    if (job ~ /["$`\\]/) return
    places = "syncpoints runs/*/syncpoints gathers runs/*/gathers"
    if (job != "") places = "\"" job "/jobpoints\" \"" job "/jobgathers\""
    journals = "cd \"$STORE\" && find " places " -name \"*.jsonl\" -mtime -7"
    while ((journals | getline file) > 0) {
      if (file ~ /gathers\/[^\/]*$/) read_gather(ENVIRON["STORE"] "/" file, agent)
      else read_sync_point(ENVIRON["STORE"] "/" file, agent)
    }
    close(journals)
  }

  # Reads the newest generation. The result is only a hint, so the wall clock is good enough.
  function read_sync_point(file, agent,  line, kind, newest, lines, count, spec, i, op, arrivals, since, limit, first, first_op, others, seen) {
    while ((getline line < file) > 0) {
      if (line == "") continue
      sub(/"payload".*"at"/, "\"at\"", line)
      if (line ~ /"kind": *"(ended|removed)"/) {
        if (field(line, "generation", "[0-9]+") + 0 >= newest) count = 0
        continue
      }
      i = field(line, "generation", "[0-9]+") + 0
      if (i > newest + 0) count = 0
      if (line ~ /"required"/ && (i > newest + 0 || spec == "")) spec = line
      if (i > newest + 0 || (count && i == newest)) lines[++count] = line
      if (i > newest + 0) newest = i
    }
    close(file)
    if (!count || !index(field(spec, "required", "[^]]*"), "\"" agent "\"")) return

    limit = field(spec, "timeoutMillis", "[0-9]+") / 1000
    for (i = 1; i <= count; i++) {
      kind = word(lines[i], "kind")
      if (kind == "arrive") arrivals[word(lines[i], "op")] = lines[i]
      if (kind == "withdraw") delete arrivals[word(lines[i], "claim")]
      if (kind == "extend") limit += field(lines[i], "byMillis", "[0-9]+") / 1000
      if (kind == "excuse" && word(lines[i], "agent") == agent) return
    }
    for (i = 1; i <= count; i++) {
      if (!((op = word(lines[i], "op")) in arrivals) || seen[text(lines[i], "agent")]++) continue
      if (first == "") since = seconds(now()) - seconds(word(lines[i], "at"))
      if (first == "") first_op = op
      if (first == "") first = text(lines[i], "agent")
      else others++
    }
    if (first == "" || since > limit) return
    if (agent in seen) arrived = 1
    else {
      first = first (others ? " and " others (others > 1 ? " others" : " other") " have" : " has")
      note_wait(file, agent, first, since, first_op, "meet")
    }
  }

  # A lead counts as waiting for its workers between its calls, too, until the deadline.
  function read_gather(file, agent,  line, kind, plan, limit, leading, claim, started, done, failed, excused, ended, attempt, since) {
    while ((getline line < file) > 0) {
      sub(/"payload".*"at"/, "\"at\"", line)
      kind = word(line, "kind")
      if (kind ~ /^(ended|removed)$/ && field(line, "generation", "[0-9]+") + 0 >= attempt) ended = 1
      if (ended && job == "") break
      if (kind == "reopen" && field(line, "attempt", "[0-9]+") + 0 > attempt) {
        # A new attempt keeps only the successes.
        attempt = field(line, "attempt", "[0-9]+") + 0
        ended = limit = started = failed = excused = 0
        plan = ""
        split("", leading)
        if (index(field(line, "drop", "[^]]*"), "\"" agent "\"")) done = 0
      }
      if (kind == "gather" && plan == "") plan = line
      if (kind == "extend") limit += field(line, "byMillis", "[0-9]+") / 1000
      if (word(line, "agent") != agent) continue
      if (kind == "gather") leading[word(line, "op")] = 1
      if (kind == "withdraw") delete leading[word(line, "claim")]
      if (kind == "start") started = 1
      if (kind == "start" && job != "") failed = 0
      if (kind == "excuse") excused = 1
      if (kind == "deliver" && line ~ /"failure"/) failed = 1
      else if (kind == "deliver") done = 1
    }
    close(file)
    if (plan == "" || ended) return
    since = seconds(now()) - seconds(word(plan, "at"))
    if (since > limit + field(plan, "timeoutMillis", "[0-9]+") / 1000) return
    for (claim in leading) arrived = 1
    if (done || failed || excused) return
    if (field(plan, "expect", "[0-9]+") != "" ? started : index(field(plan, "workers", "[^]]*"), "\"" agent "\"")) {
      note_wait(file, agent, text(plan, "agent") " has", since, word(plan, "op"), "deliver")
    }
  }

  function note_wait(file, agent, who, since, op, tool) {
    if (since < longest) return
    longest = since
    wait_point = id_of(file)
    wait_id = op
    wait_tool = tool
    wait_job = job == "" ? "" : " in job " id_of(job ".jsonl")
    longest_wait = who " been waiting for " agent " at " wait_point " for " duration(since)
  }

  # Formats a number of seconds as 45s, 4m or 2h5m.
  function duration(time,  minutes) {
    if (time < 60) return time "s"
    minutes = int(time / 60)
    return (minutes < 60 ? "" : int(minutes / 60) "h") (minutes % 60 ? minutes % 60 "m" : "")
  }

  # Converts a time in UTC to seconds since a day long ago. Years begin in March, after the leap day.
  function seconds(time,  part, year, days) {
    split(time, part, /[-T:.Z]/)
    year = part[1] - (part[2] + 0 < 3)
    days = 365 * year + int(year / 4) + int((153 * ((part[2] + 9) % 12) + 2) / 5) + part[3]
    return ((days * 24 + part[4]) * 60 + part[5]) * 60 + part[6]
  }

  function now() {
    if (clock == "") "date -u +%Y-%m-%dT%H:%M:%S.000Z" | getline clock
    if (clock == "") exit
    return clock
  }
'

tools='
  BEGIN {
    TOOL_CALL = "tool call: "
    # Limits the growth of a journal: a period gets one record of the same tool, and a few of different ones.
    PERIOD = 10
    MOST_PER_PERIOD = 5
  }

  function is_tool_call(line) {
    return line ~ /^\{"kind":"status"/ && index(line, "\"action\":\"" TOOL_CALL)
  }

  # Returns the action to record for the tool call in the event, or "" if it needs no record.
  function tool_action(file,  tool, count) {
    if (event !~ /Tool/ || tolower(ENVIRON["AGENT_SYNC_SAMPLING"]) ~ /^[ \t]*(off|false|no|0)[ \t]*$/) return ""
    if ((tool = masked("tool_name")) == "") return ""
    count = tool_call_count[file]
    if (!is_recent(tool_calls[file, count])) return TOOL_CALL tool
    if (text(tool_calls[file, count], "action") == TOOL_CALL tool) return ""
    return is_recent(tool_calls[file, count - MOST_PER_PERIOD + 1]) ? "" : TOOL_CALL tool
  }

  function is_recent(record,  age) {
    if (record == "") return 0
    age = seconds(now()) - seconds(word(record, "at"))
    return age >= 0 && age < PERIOD
  }

  # Tools run in parallel, so a prompt may have opened since the journal was read. The new record would
  # hide that prompt, which is therefore reported again.
  function record_tool_call(file, action,  line, latest) {
    set_status(file, status[file] == "" ? "ACTIVE" : status[file], "", "\"action\":\"" action "\",")
    while ((getline line < file) > 0) {
      if (line ~ /^\{"kind":"status".*\}$/ && !is_tool_call(line) && index(line, registration[file])) latest = line
    }
    close(file)
    if (latest == last_report[file] || !sub(/"op":"[^"]*"/, "\"op\":\"hook-again-" self "-" now() "\"", latest)) return
    printf "\n%s\n", latest >> file
    close(file)
  }
'

turns='
  # Marks the agent as idle, and reminds its model if others are waiting for it.
  function end_turn(file,  need) {
    find_waits(file)
    need = wakes_by_itself() ? "" : IDLE
    if (longest_wait != "" && may_remind(file)) {
      set_status(file, "ACTIVE", need, "\"reminded\":\"" wait_id "\",")
      # Without the record, nothing would prevent a loop: Gemini CLI resets stop_hook_active after a tool call.
      if (was_reminded(file)) reminded = id_of(file)
    } else if (need != needing[file] || status[file] == "INACTIVE") {
      set_status(file, "ACTIVE", need)
    }
  }

  # Only Claude Code starts a new turn when a task in the background ends, such as a call of meet.
  # Codex uses the same event, but adds a turn_id.
  function wakes_by_itself() {
    if (event != "Stop" || word(input, "turn_id") != "") return 0
    return (arrived && longest_wait == "") || input ~ /"background_tasks"[ \t]*:[ \t]*\[[ \t]*\{/
  }

  # A prompt that is still on record means that the user has ended the turn by denying it.
  function may_remind(file) {
    if (needing[file] != "" && needing[file] != IDLE) return 0
    return input !~ /"stop_hook_active"[ \t]*:[ \t]*true/ && !was_reminded(file)
  }

  function was_reminded(file,  line, found) {
    while ((getline line < file) > 0) if (index(line, "\"reminded\":\"" wait_id "\"")) found = 1
    close(file)
    return found
  }

  # Returns whether the agent is this client or its launcher. A script that only runs a client is not
  # idle when that client is, and arrives by itself.
  function is_the_client(file) {
    if (nearest <= client_rank) return 1
    return nearest == client_rank + 1 && system(arguments_of(process[file] + 0) \
      " | head -n 2 | grep -qE \"/(codex|gemini)([.]js)?$\"") == 0
  }

  function reminder() {
    return "agent-sync: " longest_wait ". If your part is finished, call " wait_tool " now, as agent " reminded \
      " at sync_point " wait_point wait_job ". Otherwise, continue your work or end your turn. You will not be reminded again."
  }
'

# Prints three lines: the output of the hook and then, if a prompt is open, the client and its transcript.
main='
  BEGIN {
    NONE = 1000000
    NEXT_TASK = "an answer or the next task"
    IDLE = NEXT_TASK "; idle since its turn ended"

    # The client may fail if its event is not read to the end.
    journals = ARGC
    ARGC = 1
    while ((getline line) > 0) if (length(input) < 100000) input = input line " "
    session = word(input, "session_id")
    if (event == "Notification") notice = word(input, "notification_type")
    needs = needed()
    if (event == "Notification" && needs == "") exit

    if (has_jobs) add_job_agents()
    find_ancestors()
    nearest = NONE
    for (i = 1; i < journals; i++) {
      read_agent(ARGV[i])
      if ((away[i] = distance(ARGV[i])) < nearest) nearest = away[i]
    }
    for (i = 1; i < journals; i++) if (away[i] == nearest && nearest < NONE) report(ARGV[i])
    print answer()
    if (asking) print client "\n" word(input, "transcript_path")
    exit
  }

  function answer() {
    # All three clients take "block" as a request to continue the turn, with the reason as the prompt.
    if (reminded != "") return "{\"decision\":\"block\",\"reason\":\"" reminder() "\"}"
    if (event ~ /^(Stop|AfterAgent)$/) return ""
    if (longest_wait != "") return "{\"systemMessage\":\"agent-sync: " longest_wait ".\"}"
    # Claude Code has just told its model to keep working, and shows it nothing that the server said.
    if (event == "PostToolUse" && input ~ /"MCP tool \\"agent-sync\/(meet|gather)\\"[^"]* moved to the background/) {
      return "{\"hookSpecificOutput\":{\"hookEventName\":\"PostToolUse\",\"additionalContext\":" \
        "\"The other agents have not arrived yet. End your turn now. The result of " \
        (input ~ /agent-sync\/gather/ ? "gather" : "meet") " will tell you whether to go on.\"}}"
    }
    return ""
  }

  function report(file,  action) {
    if (event == "SessionEnd") return end_conversation(file)
    if (event == "Watch") {
      if (needing[file] != "" && index(needing[file], NEXT_TASK) != 1) asking = 1
      return
    }
    if (notice == "idle_prompt") {
      # An agent is expected to be idle while its meet or gather call is in the background.
      find_waits(file)
      if ((!arrived || longest_wait != "") && needing[file] !~ /^(help|an answer)/) set_status(file, "ACTIVE", needs)
      return
    }
    if (needs != "") {
      # A notification repeats a request that is known, in fewer words.
      if (event == "Notification" && needing[file] != "" && needing[file] != IDLE && notice != "ToolPermission") return
      if (needing[file] !~ /^an answer: / || event != "Notification") set_status(file, "ACTIVE", needs)
      asking = conversation[file] == "" && event ~ /^(PermissionRequest|Notification|Elicitation)$/
    } else if (event ~ /^(Stop|AfterAgent)$/ && is_the_client(file)) {
      if (status[file] != "ERROR") end_turn(file)
    } else if (needing[file] != "" || status[file] == "INACTIVE") {
      if (is_beside(needing[file])) return
      status[file] = "ACTIVE"
      if ((action = tool_action(file)) != "") record_tool_call(file, action)
      else set_status(file, "ACTIVE")
    } else if (status[file] != "ERROR" && (action = tool_action(file)) != "") {
      record_tool_call(file, action)
    }
    if (event ~ /^(PermissionRequest|Notification|UserPromptSubmit|BeforeAgent)$/) find_waits(file)
  }

  # The agent survives /clear and /resume. Under exec, it stays registered until the command exits.
  function end_conversation(file,  continues) {
    continues = word(input, "reason") ~ /^(clear|resume)$/
    if (conversation[file] != "" && (continues || by_exec[file])) set_status(file, "INACTIVE")
    else if (continues && needing[file] == IDLE) return
    else if (continues || nearest > client_rank) set_status(file, "ACTIVE")
    else append(file, "deregister")
  }

  function set_status(file, value, needs, fields) {
    append(file, "status", "\"status\":\"" value "\"," fields (needs == "" ? "" : "\"needs\":\"" needs "\",") \
      (proposal[file] == "" ? "" : "\"proposal\":" proposal[file] ","))
  }

  # One write, which other writers cannot interrupt: awk would split one of more than 4096 bytes.
  function append(file, kind, fields) {
    printf "\n{\"kind\":\"%s\",\"op\":\"hook-%s-%s\",\"registration\":\"%s\",%s\"at\":\"%s\"}\n", \
      kind, self, now(), registration[file], fields, now() >> file
    close(file)
  }
'

# report EVENT PARENT: updates the agent of the event on stdin.
report() {
  has_jobs=0
  [ ! -d "$store/jobs" ] || has_jobs=1
  STORE=$store awk -v has_jobs="$has_jobs" -v event="$1" -v parent="$2" -v self="$$" \
    "$json$secrets$events$processes$agents$waits$tools$turns$main" "$store"/agents/*.jsonl
}

# Watches an open prompt until it closes or the client exits. Claude Code and Gemini CLI do not call
# a hook when the user denies a request, but they record the denial in their transcripts.
watch_prompt() {
  while sleep 1 && [ -n "$(report Watch "$client")" ]; do
    if tail -c "+$((size + 1))" "$transcript" | grep -qF -e '"[Request interrupted by user' -e '"Request cancelled."'; then
      report Interrupt "$client"
      return
    elif grep -q '"kind":"interactive".*"status":"busy"' "$CLAUDE_SESSIONS/$client.json"; then
      report Answered "$client"
      return
    fi
  done
}

find_store
export CLAUDE_SESSIONS="${CLAUDE_CONFIG_DIR:-${HOME-}/.claude}/sessions"
report "${1-}" "$PPID" | {
  read -r answer
  [ -z "$answer" ] || printf '%s\n' "$answer" >&3
  # The client waits for all processes that hold its pipe.
  exec 3>&-
  if read -r client && read -r transcript && [ -f "$transcript" ]; then
    size=$(wc -c <"$transcript")
    watch_prompt </dev/null &
  fi
}

exit 0
