#!/bin/sh
#
# The program ResearchReport as a shell script. Whatever goes wrong, fix it and run the script
# again with the same job ID.
#   research-report.sh JOB QUESTION
# The commands plan, research and summarize stand in for a model, and have to be on the PATH.
# PLAN_SECONDS, RESEARCH_SECONDS and SUMMARY_SECONDS set the timeouts.

set -eu

if [ $# -ne 2 ]; then
  echo "Usage: research-report.sh JOB QUESTION" >&2
  exit 2
fi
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
