/**
 * Allocates the devices of device plugins to containers (KEP-3573), and serves the podresources
 * API. It never aligns devices by NUMA node.
 */
@NullMarked
package dev.kaptan.agent.deviceplugin;

import org.jspecify.annotations.NullMarked;
