/** The example from docs/tutorials/junit.md: an operator, its custom resource and its test. */
package dev.kaptan.junit.example;
