/**
 * Admission that keeps a namespace from taking the traffic of another, unless the requester has the
 * permission. It never judges what an object already claims.
 */
@NullMarked
package dev.kaptan.api.engine.admission.address;

import org.jspecify.annotations.NullMarked;
