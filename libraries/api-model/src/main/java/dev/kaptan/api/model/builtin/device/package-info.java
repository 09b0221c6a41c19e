/** Claims of devices (KEP-4381): defaults and rules; it never allocates devices. */
@NullMarked
package dev.kaptan.api.model.builtin.device;

import org.jspecify.annotations.NullMarked;
