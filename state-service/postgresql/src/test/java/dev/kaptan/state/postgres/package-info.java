/** Tests the PostgreSQL engine against a real PostgreSQL in a container. */
package dev.kaptan.state.postgres;
