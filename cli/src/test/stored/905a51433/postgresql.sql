--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

DROP INDEX IF EXISTS kaptan_state.lease_by_batch;
DROP INDEX IF EXISTS kaptan_state.flyway_schema_history_s_idx;
ALTER TABLE IF EXISTS ONLY kaptan_state.revision DROP CONSTRAINT IF EXISTS revision_pkey;
ALTER TABLE IF EXISTS ONLY kaptan_state.member DROP CONSTRAINT IF EXISTS member_pkey;
ALTER TABLE IF EXISTS ONLY kaptan_state.lease DROP CONSTRAINT IF EXISTS lease_pkey;
ALTER TABLE IF EXISTS ONLY kaptan_state.flyway_schema_history DROP CONSTRAINT IF EXISTS flyway_schema_history_pk;
ALTER TABLE IF EXISTS ONLY kaptan_state.cluster DROP CONSTRAINT IF EXISTS cluster_pkey;
ALTER TABLE IF EXISTS ONLY kaptan_state.batch DROP CONSTRAINT IF EXISTS batch_pkey;
ALTER TABLE IF EXISTS ONLY kaptan_state.announcement DROP CONSTRAINT IF EXISTS announcement_pkey;
ALTER TABLE IF EXISTS ONLY kaptan_state.administration DROP CONSTRAINT IF EXISTS administration_pkey;
DROP TABLE IF EXISTS kaptan_state.revision;
DROP TABLE IF EXISTS kaptan_state.member;
DROP TABLE IF EXISTS kaptan_state.lease;
DROP TABLE IF EXISTS kaptan_state.flyway_schema_history;
DROP TABLE IF EXISTS kaptan_state.cluster;
DROP TABLE IF EXISTS kaptan_state.batch;
DROP TABLE IF EXISTS kaptan_state.announcement;
DROP TABLE IF EXISTS kaptan_state.administration;
DROP SCHEMA IF EXISTS kaptan_state;
--
-- Name: kaptan_state; Type: SCHEMA; Schema: -; Owner: postgres
--

CREATE SCHEMA kaptan_state;


ALTER SCHEMA kaptan_state OWNER TO postgres;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: administration; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.administration (
    only_row boolean DEFAULT true NOT NULL,
    batch bigint NOT NULL,
    content bytea NOT NULL,
    CONSTRAINT administration_only_row_check CHECK (only_row)
);


ALTER TABLE kaptan_state.administration OWNER TO postgres;

--
-- Name: announcement; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.announcement (
    batch bigint NOT NULL,
    ordinal integer NOT NULL,
    command bytea NOT NULL
);


ALTER TABLE kaptan_state.announcement OWNER TO postgres;

--
-- Name: batch; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.batch (
    index bigint NOT NULL,
    id uuid NOT NULL,
    revision bigint NOT NULL,
    compacted bigint NOT NULL
);


ALTER TABLE kaptan_state.batch OWNER TO postgres;

--
-- Name: cluster; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.cluster (
    only_row boolean DEFAULT true NOT NULL,
    id bigint NOT NULL,
    term bigint DEFAULT 0 NOT NULL,
    leader bigint DEFAULT 0 NOT NULL,
    swept bigint DEFAULT 0 NOT NULL,
    CONSTRAINT cluster_only_row_check CHECK (only_row)
);


ALTER TABLE kaptan_state.cluster OWNER TO postgres;

--
-- Name: flyway_schema_history; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);


ALTER TABLE kaptan_state.flyway_schema_history OWNER TO postgres;

--
-- Name: lease; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.lease (
    id bigint NOT NULL,
    ttl bigint NOT NULL,
    batch bigint NOT NULL,
    revoked boolean DEFAULT false NOT NULL,
    renewed timestamp with time zone DEFAULT now() NOT NULL,
    expired boolean DEFAULT false NOT NULL
)
WITH (fillfactor='50');


ALTER TABLE kaptan_state.lease OWNER TO postgres;

--
-- Name: member; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.member (
    id bigint NOT NULL,
    name text NOT NULL,
    address text NOT NULL,
    seen timestamp with time zone DEFAULT now() NOT NULL
)
WITH (fillfactor='50');


ALTER TABLE kaptan_state.member OWNER TO postgres;

--
-- Name: revision; Type: TABLE; Schema: kaptan_state; Owner: postgres
--

CREATE TABLE kaptan_state.revision (
    revision bigint NOT NULL,
    ordinal integer NOT NULL,
    key bytea NOT NULL,
    value bytea NOT NULL,
    create_revision bigint NOT NULL,
    version bigint NOT NULL,
    lease bigint NOT NULL,
    deleted boolean NOT NULL,
    supersedes bigint NOT NULL
);


ALTER TABLE kaptan_state.revision OWNER TO postgres;

--
-- Data for Name: administration; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.administration (only_row, batch, content) FROM stdin;
t	7	\\x00020001067265616465720000
\.


--
-- Data for Name: announcement; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.announcement (batch, ordinal, command) FROM stdin;
7	0	\\x090806726561646572
\.


--
-- Data for Name: batch; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.batch (index, id, revision, compacted) FROM stdin;
0	e0dfe7f7-4c90-4bd2-bd9f-e1918b5c733c	1	0
1	b030a1d1-f9b7-499e-8b4f-9a332bb98a14	2	0
2	f555a0f7-d69a-4221-bba9-a5ff8eafc5aa	3	0
3	0b6250fc-6e9d-4f66-b7a1-cd0c2a118848	4	0
4	7e7cca5f-98fa-4282-8843-84dd5997ae7b	5	0
5	0ae9bef6-9de5-42c1-807f-40a75f91d365	6	0
6	d133bd77-e99f-4083-9d99-35ca175287f5	6	3
7	ec98546e-10d0-4cfd-a530-ec8c39ee812a	6	3
8	b51a9522-d837-437e-b127-272e9dd9d38c	6	3
9	759990c5-7b11-4eb6-94e1-2cef7a08fe42	7	3
\.


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.cluster (only_row, id, term, leader, swept) FROM stdin;
t	-9099392770696631463	1	6993471036754573868	0
\.


--
-- Data for Name: flyway_schema_history; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
0	\N	<< Flyway Schema Creation >>	SCHEMA	"kaptan_state"	\N	postgres	2027-01-09 02:38:47.993996	0	t
1	1	revisions	SQL	V1__revisions.sql	-614474554	postgres	2027-01-09 02:38:48.100716	74	t
2	2	administration	SQL	V2__administration.sql	57509063	postgres	2027-01-09 02:38:48.328465	27	t
\.


--
-- Data for Name: lease; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.lease (id, ttl, batch, revoked, renewed, expired) FROM stdin;
5565387176506857493	3600	8	f	2027-01-09 02:38:58.561296+00	f
\.


--
-- Data for Name: member; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.member (id, name, address, seen) FROM stdin;
6993471036754573868	default	https://127.0.0.1:23917	2027-01-09 02:38:58.609527+00
\.


--
-- Data for Name: revision; Type: TABLE DATA; Schema: kaptan_state; Owner: postgres
--

COPY kaptan_state.revision (revision, ordinal, key, value, create_revision, version, lease, deleted, supersedes) FROM stdin;
2	0	\\x2f61	\\x31	2	1	0	f	0
3	0	\\x2f61	\\x32	2	2	0	f	2
4	0	\\x2f61	\\x33	2	3	0	f	3
5	0	\\x2f676f6e65	\\x31	5	1	0	f	0
6	0	\\x2f676f6e65	\\x	0	0	0	t	5
7	0	\\x2f6c6561736564	\\x31	7	1	5565387176506857493	f	0
\.


--
-- Name: administration administration_pkey; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.administration
    ADD CONSTRAINT administration_pkey PRIMARY KEY (only_row);


--
-- Name: announcement announcement_pkey; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.announcement
    ADD CONSTRAINT announcement_pkey PRIMARY KEY (batch, ordinal);


--
-- Name: batch batch_pkey; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.batch
    ADD CONSTRAINT batch_pkey PRIMARY KEY (index);


--
-- Name: cluster cluster_pkey; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (only_row);


--
-- Name: flyway_schema_history flyway_schema_history_pk; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);


--
-- Name: lease lease_pkey; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (id);


--
-- Name: member member_pkey; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (id);


--
-- Name: revision revision_pkey; Type: CONSTRAINT; Schema: kaptan_state; Owner: postgres
--

ALTER TABLE ONLY kaptan_state.revision
    ADD CONSTRAINT revision_pkey PRIMARY KEY (revision, ordinal);


--
-- Name: flyway_schema_history_s_idx; Type: INDEX; Schema: kaptan_state; Owner: postgres
--

CREATE INDEX flyway_schema_history_s_idx ON kaptan_state.flyway_schema_history USING btree (success);


--
-- Name: lease_by_batch; Type: INDEX; Schema: kaptan_state; Owner: postgres
--

CREATE INDEX lease_by_batch ON kaptan_state.lease USING btree (batch);


--
-- PostgreSQL database dump complete
--
