/** The kubelet's HTTPS API: logs, exec, attach, port forwarding, metrics and statistics. */
@NullMarked
package dev.kaptan.agent.server;

import org.jspecify.annotations.NullMarked;
