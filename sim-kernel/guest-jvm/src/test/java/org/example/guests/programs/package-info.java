/**
 * The programs of the differential suite. Each public static method of a class whose name ends in {@code Programs} is one program.
 * Its result must be the same on a real JVM and in a guest.
 *
 * <p>In a class whose name ends in {@code Observations}, a result may be a time, a random number, a hash or an order, and so is not compared
 * with a real JVM. The results of both kinds must be the same in guests on different machines.
 *
 * <p>A program uses only relative paths, and connects only to loopback ports that it has bound itself. On the real JVM, the programs of a class
 * share a process and a working directory.
 */
package org.example.guests.programs;
