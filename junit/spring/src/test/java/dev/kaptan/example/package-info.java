/** The worked example of docs/junit.md: an application of Spring Boot and its test. */
package dev.kaptan.example;
