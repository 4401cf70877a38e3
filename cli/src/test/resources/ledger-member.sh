#!/usr/bin/env bash
# Usage: ledger-member.sh SYNC-DIAG... NAME STORE DIRECTORY
# Does what LedgerMember does, as a command under sync-diag phases.

name=${*: -3:1} store=${*: -2:1} directory=${*: -1}
: >"$directory/$HOST_PID.registered"
export TMPDIR=$directory

# shellcheck disable=SC2016 # the command's own shell expands these
exec "${@:1:$#-3}" --store "$store" phases collect,process,publish --agent "$name" \
  --with crawler,scorer,publisher -- sh -c '
    log() { echo "$HOST_PID $AGENT_SYNC_AGENT $1 $AGENT_SYNC_PHASE $AGENT_SYNC_ROUND" >>ledger; }
    cd "$0" && log begins
    if [ "$AGENT_SYNC_PHASE" = process ] && [ -e "$AGENT_SYNC_AGENT.hold" ]; then
      mv "$AGENT_SYNC_AGENT.hold" "$AGENT_SYNC_AGENT.held"
      while [ -e "$AGENT_SYNC_AGENT.held" ]; do sleep 0.02; done
    fi
    log finished' "$directory"
