#!/bin/sh
#
# The program ResearchReport as a shell script. Whatever goes wrong, fix it and run the script
# again with the same job ID.
#   research-report.sh JOB QUESTION
# The commands plan, research and summarize stand in for a model, and have to be on the PATH.
# PLAN_SECONDS, RESEARCH_SECONDS and SUMMARY_SECONDS set the timeouts.

set -eu

# The script starts itself under resume, so that any error in it fails the job.
if [ $# -eq 2 ]; then
  exec sync-diag resume --job "$1" -- sh "$0" "$2"
elif [ $# -ne 1 ] || [ -z "${AGENT_SYNC_JOB:-}" ]; then
  echo "Usage: research-report.sh JOB QUESTION" >&2
  exit 2
fi
question=$1
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

sync-diag step plan --timeout "${PLAN_SECONDS:-120}s" -- plan "$question" >"$work/topics"
sync-diag fanout findings --at-least 2 --timeout "${RESEARCH_SECONDS:-600}s" \
  -- research {} <"$work/topics" >"$work/findings"
sync-diag step summary --stdin --timeout "${SUMMARY_SECONDS:-120}s" \
  -- summarize "$question" <"$work/findings"
