/**
 * What the commands do to a cluster. They start, stop and remove it through {@link
 * dev.kaptan.standalone.admin.ClusterPlace}, wherever it runs.
 */
@NullMarked
package dev.kaptan.standalone.admin;

import org.jspecify.annotations.NullMarked;
