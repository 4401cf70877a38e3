#!/bin/sh
#
# The job of examples/research-report.sh, with exec and gather in place of fanout.

set -eu

export AGENT_SYNC_JOB="$1"
question=$2
found=$(mktemp -d)
trap 'rm -r "$found"' EXIT

sync-diag resume

topics=$(sync-diag step plan --timeout "${PLAN_SECONDS:-120}s" -- plan "$question")

for topic in $topics; do
  sync-diag exec "$topic" --deliver-to findings --stdout --stop-when-ended -- research "$topic" &
done
sync-diag gather findings --agent lead --from "$(echo "$topics" | paste -s -d , -)" --at-least 2 \
  --timeout "${RESEARCH_SECONDS:-600}s" --results-dir "$found" >&2

cat "$found"/* |
  sync-diag step summary --stdin --timeout "${SUMMARY_SECONDS:-120}s" -- summarize "$question"
