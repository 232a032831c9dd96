package org.example.canary;

import dev.lockstep.control.Controller;
import dev.lockstep.control.Controls;
import dev.lockstep.control.Window;

/** A controller of the user's that changes nothing. */
public record UsersController() implements Controller {

    @Override
    public void control(Window window, Controls controls) {}
}
