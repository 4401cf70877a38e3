#!/usr/bin/env bash
#
# Lets agents of all kinds meet in the environment of this process. The working directory holds an
# installation, and gets the store, and a file with the stdout of each agent. What they write to
# stderr is that of this script. An empty AGENT_SYNC_STORE stands for the default store.

set -uo pipefail

export AGENT_SYNC_STORE=${AGENT_SYNC_STORE-$PWD/store} XDG_CACHE_HOME=/dev/null
store=${AGENT_SYNC_STORE:-${HOME-}/.local/state/agent-sync}
all=java,python,shell,tool

# Each environment has its own default store. Java must not find the developer's in the user database.
unset XDG_STATE_HOME
if id -un >/dev/null 2>&1; then
  export SYNC_DIAG_JAVA_OPTS=-Duser.home=/dev/null
fi

tool/bin/sync-diag exec bytes printf '<%s>' 'ü*' $'caf\351' '' 'a  b' -q >exec.out
tool/bin/sync-diag sync met --agent tool --with "$all" --timeout 60s --payload '"Größe"' --json >tool.out &
"${JAVA_HOME:+$JAVA_HOME/bin/}java" ${SYNC_DIAG_JAVA_OPTS:+"$SYNC_DIAG_JAVA_OPTS"} \
  -cp classes:tool/lib/sync-diag.jar io.agentsync.cli.EnvironmentAgent "$all" >java.out &
bash participants/arrive.sh "$store" met shell "$all" 60 >shell.out &
python3 participants/arrive.py "$store" met python "$all" 60 >python.out &
wait
tool/bin/sync-diag list --json >list.out
