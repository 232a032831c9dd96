/** Everything for a single run. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module dev.lockstep.scenarios {
    requires transitive dev.lockstep.run;
    requires transitive dev.lockstep.explain;
}
