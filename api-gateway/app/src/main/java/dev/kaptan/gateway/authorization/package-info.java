/**
 * Which authorizers are asked in which order, by upstream's files. It decides nothing itself but
 * what an ABAC policy says.
 */
@NullMarked
package dev.kaptan.gateway.authorization;

import org.jspecify.annotations.NullMarked;
