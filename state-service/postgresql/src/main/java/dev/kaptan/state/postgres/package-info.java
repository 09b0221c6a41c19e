/**
 * The PostgreSQL storage engine: an append-only table of revisions, replicated by the in-memory
 * store. Spring Data is confined to this package. Several instances share one database and
 * communicate only through it.
 */
@NullMarked
package dev.kaptan.state.postgres;

import org.jspecify.annotations.NullMarked;
