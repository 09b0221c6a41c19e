/**
 * Which writes a policy or a webhook of users is about: rules, selectors and conditions in CEL. It
 * never refuses or changes a write.
 */
@NullMarked
package dev.kaptan.api.engine.admission.match;

import org.jspecify.annotations.NullMarked;
