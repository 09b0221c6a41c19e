package dev.kaptan.state.postgres;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/** The database row that holds the encoded users, roles and alarms. */
@Table("administration")
record AdminStateRow(@Id boolean onlyRow, long batch, byte[] content) {}
