/** A CSI driver for tests, whose volumes are directories. */
package dev.kaptan.csi.driver;
