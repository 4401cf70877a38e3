CREATE TABLE store_format (
  version integer PRIMARY KEY,
  pruned timestamptz NOT NULL DEFAULT now()
);
INSERT INTO store_format VALUES (1);

-- IDs are random, so that none is reused after a failover. Outside a run, the run column is ''.
CREATE TABLE journal (
  id bigint PRIMARY KEY,
  number bigint GENERATED ALWAYS AS IDENTITY,
  kind text NOT NULL,
  run text NOT NULL,
  name text NOT NULL,
  length bigint NOT NULL DEFAULT 0,
  changed timestamptz NOT NULL DEFAULT now(),
  archived timestamptz
) WITH (fillfactor = 50);
CREATE UNIQUE INDEX ON journal (kind, run, name) WHERE archived IS NULL;
CREATE INDEX ON journal (kind, run, name) WHERE archived IS NOT NULL;

-- One row per append. Each record ends with a line feed; start is the byte offset in the journal.
CREATE TABLE records (
  journal bigint,
  start bigint,
  token bigint NOT NULL,
  lines bytea NOT NULL,
  PRIMARY KEY (journal, start)
);

CREATE TABLE tombstone (
  kind text,
  run text,
  name text,
  bytes bytea NOT NULL,
  PRIMARY KEY (kind, run, name)
);

-- The process column is the key of the advisory lock that a process holds while it is connected.
CREATE TABLE session (
  id text PRIMARY KEY,
  process bigint NOT NULL,
  timeout interval NOT NULL,
  description bytea NOT NULL,
  dead boolean NOT NULL DEFAULT false
);

CREATE TABLE note (
  session text REFERENCES session ON DELETE CASCADE,
  slot integer,
  bytes bytea NOT NULL,
  PRIMARY KEY (session, slot)
) WITH (fillfactor = 50);

-- This table is unlogged, so it is empty after a crash or a failover.
CREATE UNLOGGED TABLE sign_of_life (
  process bigint PRIMARY KEY,
  seen timestamptz NOT NULL DEFAULT now()
) WITH (fillfactor = 20);

CREATE SEQUENCE notifications;

-- Appends records, unless an earlier attempt with the same token succeeded or the last records that
-- the caller read are gone. The lock on the journal's row serializes appends. Only older releases
-- call this function, and they may share the store.
CREATE FUNCTION append_records(
  target bigint, last_start bigint, last_token bigint, new_token bigint, again boolean, new_lines bytea
) RETURNS VOID LANGUAGE plpgsql AS $$
BEGIN
  IF again THEN
    PERFORM FROM records WHERE journal = target AND start > last_start AND token = new_token;
    IF FOUND THEN RETURN; END IF;
  END IF;
  WITH grown AS (
    UPDATE journal SET length = length + length(new_lines), changed = now()
    WHERE id = target AND archived IS NULL AND (last_start < 0 OR last_token =
      (SELECT token FROM records WHERE journal = target AND start = last_start))
    RETURNING length)
  INSERT INTO records SELECT target, length - length(new_lines), new_token, new_lines FROM grown;
END $$;

CREATE FUNCTION is_connected(process bigint) RETURNS boolean LANGUAGE sql AS $$
  SELECT CASE WHEN pg_try_advisory_lock_shared(process)
    THEN NOT pg_advisory_unlock_shared(process) ELSE true END
$$;

-- Declares a session dead if its process is disconnected and has been silent for its timeout.
-- After a restart or a failover, the timeout starts 30 seconds after the first check, because a JVM
-- caches DNS lookups for that long. The lock on the sign_of_life row prevents a race with a process
-- that is reconnecting. Only older releases call this function, and they may share the store.
CREATE FUNCTION expire(target text) RETURNS VOID LANGUAGE plpgsql AS $$
DECLARE
  last_seen timestamptz;
  reprieve timestamptz := now() + interval '30 s';
BEGIN
  INSERT INTO sign_of_life AS sign SELECT process, reprieve FROM session WHERE id = target
  ON CONFLICT (process) DO UPDATE
    SET seen = CASE WHEN sign.seen < pg_postmaster_start_time() THEN reprieve ELSE sign.seen END
  RETURNING seen INTO last_seen;
  UPDATE session SET dead = true
  WHERE id = target AND last_seen + timeout < now() AND NOT is_connected(process);
END $$;
