/**
 * The DaemonSet controller, which keeps one Pod on each eligible Node. It never binds a Pod itself.
 */
@NullMarked
package dev.kaptan.controller.daemonset;

import org.jspecify.annotations.NullMarked;
