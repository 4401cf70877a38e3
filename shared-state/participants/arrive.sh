#!/usr/bin/env bash
#
# Arrives at a sync point using only a shell and standard tools.
#
# Usage: arrive.sh STORE SYNC_POINT AGENT AGENT,AGENT,... [SECONDS]
#
# Appends an arrival to the journal, waits for the generation's "ended" record, and prints it.
# Names must be lowercase and cannot contain / or :.
#
# Exits with 0 if the generation succeeded, 1 if it failed or did not end in time (in which case the
# arrival is withdrawn), and 2 on a usage error.
#
# At least one process must use agent-sync itself (the library, sync-diag sync or sync-diag wait),
# because this script does not enforce deadlines or write the "ended" record.

set -euo pipefail
export LC_ALL=C # Makes [a-z] match only lowercase letters, and treats journals as bytes.
umask 077       # Only the store's owner may access its files.

if (($# < 4)); then
  sed -n '3,14s/^# \{0,1\}//p' "$0" >&2
  exit 2
fi
store=$1 point=$2 agent=$3 agents=$4 seconds=${5:-30}

refuse() {
  printf 'arrive.sh: %s\n' "$1" >&2
  exit 2
}

name='[a-z0-9_][a-z0-9._@+-]{0,127}'
rule='Use up to 128 lowercase letters, digits and . _ - @ +, starting with a letter, digit or _.'
[[ $store == /* || -d $store ]] || refuse "The store '$store' is not a directory. Give an absolute path."
[[ $point =~ ^$name$ ]] || refuse "Invalid name '$point'. $rule"
[[ $agent =~ ^$name$ ]] || refuse "Invalid name '$agent'. $rule"
[[ $agents =~ ^$name(,$name)*$ ]] || refuse "Invalid list of agents '$agents'. Separate lowercase names with commas only."
[[ $seconds =~ ^[1-9][0-9]{0,7}$ ]] || refuse "Invalid timeout '$seconds'. Give a positive whole number of seconds."

agents=$(tr , '\n' <<<"$agents,$agent" | sort -u | paste -s -d , -)
file=$point
# Windows reserves these names, and does not allow a trailing dot.
[[ ! $point =~ ^(con|prn|aux|nul|com[0-9]|lpt[0-9])(\.|$)|\.$ ]] || file=$point~0
journal=$store/syncpoints/$file.jsonl
deadline=$((SECONDS + seconds))
op=

# Appends a record with a single write, so that concurrent writers cannot split it. This needs dd,
# because the shell would write a long record in pieces.
append() {
  ((${#1} <= 262144)) || refuse "The record is larger than 256 KiB. List fewer agents."
  if ! printf '\n%s\n' "$1" | dd obs=262146 2>/dev/null >>"$journal"; then
    echo "arrive.sh: Cannot write to $journal." >&2
    exit 1
  fi
}

# Prints the timestamp fields of a record.
now() { printf '"at":"%s"%s' "$(date -u +%Y-%m-%dT%H:%M:%S.000Z)" "$(clock)"; }

# Prints the fields for the machine's monotonic clock, which processes use for deadlines. Prints
# nothing if Perl is missing (bash cannot read that clock), or if a container overrides the boot ID
# (other processes could not compare the value).
clock() {
  local file=/proc/sys/kernel/random/boot_id mono timens
  [[ -r $file ]] && ! grep -q " $file " /proc/mounts || return 0
  mono=$(perl -MTime::HiRes=clock_gettime,CLOCK_MONOTONIC \
    -e 'printf "%.0f", 1e9 * clock_gettime(CLOCK_MONOTONIC)' 2>/dev/null) || return 0
  timens=$(readlink /proc/self/ns/time | tr -dc 0-9) || true
  # A namespace without offsets has the clock of the initial one.
  if [[ $(readlink /proc/self/ns/time_for_children) == "time:[$timens]" &&
    $(grep -cs ' 0  *0$' /proc/self/timens_offsets) == 2 ]]; then
    timens=4026531834
  fi
  printf ',"boot":"%s"%s,"mono":%s' "$(<"$file")" "${timens:+,\"timens\":\"$timens\"}" "$mono"
}

new_op() { od -An -N16 -tx1 /dev/urandom | tr -d ' \n'; }

# Matches the start of a record up to one of its own fields. It stops before any payload, which
# might have fields with the same names.
own='^ *\{[^{]*'

# Prints the numeric field $1 of each record on stdin.
number() { sed -nE "s/$own\"$1\" *: *([0-9]+).*/\1/p"; }

# Prints the records of kind $1, limited to generation $2 if that is given.
of_kind() {
  grep -aE "$own\"kind\" *: *\"($1)\"" "$journal" | grep -aE "$own${2:+\"generation\" *: *$2[^0-9]}" || true
}

withdraw() {
  if [[ -n $op ]]; then
    append "{\"kind\":\"withdraw\",\"op\":\"$(new_op)\",\"generation\":$generation,\"nonce\":\"$nonce\",\"claim\":\"$op\",\"agent\":\"$agent\",$(now)}"
  fi
}

begin_journal() {
  mkdir -p "$store/syncpoints"
  local tombstone=$store/tombstones/syncpoints/$file.json
  if [[ -f $tombstone ]]; then
    append "$(<"$tombstone")"
  else
    append '{"kind":"journal","version":1,"epoch":1,"after":0}'
  fi
}

# Joins the open generation, or opens the next one.
arrive() {
  [[ -s $journal ]] || begin_journal
  op=$(new_op)
  generation=$(of_kind 'arrive|declare' | number generation | sort -n | tail -1)
  nonce=
  if [[ -n $generation && -z $(of_kind ended "$generation") ]]; then
    nonce=$(of_kind 'arrive|declare' "$generation" | sed -nE "s/$own\"op\" *: *\"([^\"]*)\".*/\1/p" | sed -n 1p)
    view="\"like\":\"$nonce\""
  else
    [[ -n $generation ]] || generation=$(of_kind journal | sed -n 1p | number after)
    generation=$((generation + 1))
    nonce=$op
    view="\"view\":{\"required\":[\"${agents//,/\",\"}\"],\"rule\":\"all\",\"timeoutMillis\":${seconds}000}"
  fi
  append "{\"kind\":\"arrive\",\"op\":\"$op\",\"generation\":$generation,\"agent\":\"$agent\",$view,\"blocking\":true,$(now)}"
}

trap 'withdraw; exit 130' INT TERM
arrive
while ((SECONDS <= deadline + 2)); do
  ended=$(of_kind ended "$generation" | tail -1)
  if [[ -n $ended ]]; then
    if [[ $ended =~ \"arrived\"\ *:\ *\[[^]]*"\"$agent\"" ]]; then
      printf '%s\n' "$ended"
      [[ $ended =~ \"outcome\"\ *:\ *\"(COMPLETED|FORCED)\" ]]
      exit
    fi
    arrive # The generation ended without this arrival, so join the next one.
  fi
  sleep 0.2
done
withdraw
echo "arrive.sh: $point did not end within ${seconds}s." >&2
exit 1
