/** A device plugin for tests, whose devices are an environment variable. */
package dev.kaptan.deviceplugin.driver;
