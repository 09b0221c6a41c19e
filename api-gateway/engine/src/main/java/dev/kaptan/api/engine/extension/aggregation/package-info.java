/**
 * Versions of API groups that Services answer (APIServices): finds their servers, sees whether they
 * can be reached, and keeps what they said of themselves last. It passes no request on itself.
 */
@NullMarked
package dev.kaptan.api.engine.extension.aggregation;

import org.jspecify.annotations.NullMarked;
