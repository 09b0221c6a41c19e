/**
 * Runs all controllers while this process is the leader. It does not depend on any specific
 * controller.
 */
@NullMarked
package dev.kaptan.controller.manager;

import org.jspecify.annotations.NullMarked;
