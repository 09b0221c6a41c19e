/**
 * Architecture rules for the whole repository. They read sources and classes and never run the
 * product.
 */
package dev.kaptan.architecture;
