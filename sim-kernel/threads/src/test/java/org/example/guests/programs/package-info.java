/**
 * The programs of the differential suite. Each public static method of a class whose name ends in {@code Programs} is one program.
 * Its result must be the same on a real JVM and in a guest.
 *
 * <p>A program uses only relative paths, and connects only to loopback ports that it has bound itself. On the real JVM, the programs of a class
 * share a process and a working directory.
 */
package org.example.guests.programs;
