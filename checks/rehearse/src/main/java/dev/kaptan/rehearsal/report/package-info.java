/** Renders the findings of a rehearsal as text, Markdown, HTML and JUnit XML. */
@NullMarked
package dev.kaptan.rehearsal.report;

import org.jspecify.annotations.NullMarked;
