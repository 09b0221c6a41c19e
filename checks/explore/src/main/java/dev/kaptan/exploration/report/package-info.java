/** Merges failed checks into findings, and renders them as text, HTML and JUnit XML. */
@NullMarked
package dev.kaptan.exploration.report;

import org.jspecify.annotations.NullMarked;
