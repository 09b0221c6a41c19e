/**
 * Runs added controllers on the shared informers. Their code runs only under a guard, never on a
 * thread of an informer or of the controller manager.
 */
@NullMarked
package dev.kaptan.controller.plugin;

import org.jspecify.annotations.NullMarked;
