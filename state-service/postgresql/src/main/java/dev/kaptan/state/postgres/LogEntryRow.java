package dev.kaptan.state.postgres;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

import java.util.UUID;

/** A log entry row, with the revision and compacted revision that the entry resulted in. */
@Table("batch")
record LogEntryRow(@Id long index, UUID id, long revision, long compacted) {}
