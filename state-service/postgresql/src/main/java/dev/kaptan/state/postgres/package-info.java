/**
 * The PostgreSQL storage engine: an append-only table of revisions, with an in-memory copy in each
 * instance. Spring Data is confined to this package. Several instances share one database and
 * communicate only through it.
 */
@NullMarked
package dev.kaptan.state.postgres;

import org.jspecify.annotations.NullMarked;
