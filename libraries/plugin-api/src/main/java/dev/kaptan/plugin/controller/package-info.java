/**
 * Controllers that run in the controller manager, on its shared informers and under its leader
 * election. Needs {@code io.fabric8:kubernetes-client-api}.
 */
@NullMarked
package dev.kaptan.plugin.controller;

import org.jspecify.annotations.NullMarked;
