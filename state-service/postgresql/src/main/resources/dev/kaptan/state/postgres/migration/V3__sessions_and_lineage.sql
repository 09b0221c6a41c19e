-- The version of this schema. One row.
CREATE TABLE schema_version (version integer NOT NULL);
INSERT INTO schema_version VALUES (3);

-- Tells one run of an instance from another with the same name.
ALTER TABLE member ADD COLUMN run uuid;

-- The server and the copy of the tables for which it is known that no revision will be used twice.
ALTER TABLE cluster
    ADD COLUMN server_started timestamptz,
    ADD COLUMN table_oid      oid,
    -- The server's system identifier and timeline, and the table's OID. A failover or a restore changes one of them.
    ADD COLUMN lineage        text;
