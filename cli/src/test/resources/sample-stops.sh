#!/bin/sh
#
# Records the stopped agents that ReleasedStopsTest reads, and two agents that have ended otherwise.
# Run it in an empty directory, with sync-diag on the PATH and AGENT_SYNC_STORE set.

set -eu

hang='touch started; exec sleep 600'

# Runs a subcommand, and sends it SIGTERM once its command has started.
stop() {
  sync-diag "$@" &
  until [ -e started ]; do sleep 0.1; done
  rm started
  kill $!
  wait $! || [ $? = 143 ]
}

stop exec service -- sh -c "$hang"
sync-diag exec crashed -- sh -c 'exit 143' || [ $? = 143 ]

# The heartbeat rotates the journal, whose head then holds the stop.
stop exec rotated -- sh -c "$hang"
JDK_JAVA_OPTIONS=-Dagentsync.test.journalLimit=1 sync-diag heartbeat rotated

stop phases draft,review --job midway --agent writer --with writer \
  -- sh -c "[ \$AGENT_SYNC_PHASE = draft ] || { $hang; }"
sync-diag phases draft,review --job finished --agent writer --with writer \
  --until '[ $AGENT_SYNC_ROUND = 2 ]' -- true

# This team has never arrived, so only the stop shows that the job has a team.
sync-diag step prepare --job early -- true
stop phases draft,review --job early --agent writer --with editor -- sh -c "$hang"

stop resume --job program -- sh -c "$hang"
