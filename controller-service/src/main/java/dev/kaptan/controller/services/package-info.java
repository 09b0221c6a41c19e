/** Resolves the Pods and ports behind a Service. It makes no writes. */
@NullMarked
package dev.kaptan.controller.services;

import org.jspecify.annotations.NullMarked;
