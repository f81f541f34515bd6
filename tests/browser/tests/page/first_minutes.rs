//! The first tasks of a student who has just read about leader election, each done once by pointer and once by
//! keyboard. The page must confirm each result in text.

use browser::Page;

/// A user who uses only the pointer, or only the keyboard.
struct Student {
    page: Page,
    uses_keyboard: bool,
}

/// Returns a JavaScript expression that is true if the page shows `text`.
fn has_text_js(text: &str) -> String {
    format!("document.body.innerText.includes({})", serde_json::json!(text))
}

impl Student {
    fn new(uses_keyboard: bool) -> Student {
        Student { page: Page::blank(), uses_keyboard }
    }

    fn open(&self, route: &str) {
        self.page.goto("#/about");
        self.page.goto(route);
        self.page.wait_until("the stage", "!!document.querySelector('[data-node]')");
    }

    fn activate_control(&self, name: &str) {
        if self.uses_keyboard {
            self.page.tab_to(name);
            self.page.press_key("Enter");
        } else {
            self.page.click(name);
        }
    }

    fn press_menu_item(&self, menu: &str, item: &str) {
        self.activate_control(menu);
        self.activate_control(item);
    }

    /// Tabs to the stage element that was selected last.
    fn focus_stage(&self) {
        let stop = self.page.eval("document.querySelector('.spot[tabindex=\"0\"]').ariaLabel");
        self.page.tab_to(stop.as_str().expect("it has a name"));
    }

    /// Presses a button in the dock (the action bar).
    fn press_dock_button(&self, name: &str) {
        if self.page.has_control("Deselect") {
            self.activate_control("Deselect");
        }
        if !self.uses_keyboard {
            return self.page.click(name);
        }

        let first = self.page.focused_control().map(|it| it.name).unwrap_or_default();
        if !first.starts_with(name.trim_end_matches('…')) {
            self.page.tab_to(name);
        }
        self.page.press_key("Enter");
    }

    fn fill_in(&self, name: &str, text: &str) {
        if self.uses_keyboard {
            self.page.tab_to(name);
            self.page.press_key("Mod+a");
            self.page.type_text(text);
        } else {
            self.page.set_value(name, text);
        }
    }

    /// Selects a node, so that the dock shows its actions.
    fn select_node(&self, node: &str) {
        if self.uses_keyboard {
            self.focus_stage();
            self.page.press_key(node);
        } else {
            self.page.click(&format!("n{node},…"));
        }
    }

    fn open_tab(&self, name: &str) {
        if !self.page.has_control("tab:State") {
            self.activate_control("Look inside");
        }
        if !self.uses_keyboard {
            return self.page.click(&format!("tab:{name}"));
        }

        let chosen = || self.page.text_of("[role=tab][aria-selected=true]");
        self.page.tab_to(&format!("tab:{}", chosen()));
        let all = self.page.eval("document.querySelectorAll('[role=tab]').length");
        for _ in 0..all.as_u64().expect("it is a number") {
            if chosen() == name {
                return;
            }
            self.page.press_key("ArrowRight");
        }

        assert_eq!(chosen(), name);
    }

    /// Plays at half speed until the page shows `text`, and then pauses.
    fn play_until_text(&self, text: &str) {
        self.page.set_speed("8");
        self.play_until(text, &has_text_js(text));
    }

    /// Plays until a JavaScript condition holds. A script in the page pauses playback in the first animation frame in
    /// which the condition holds. Pausing through WebDriver would happen at a different moment each time on a busy
    /// machine.
    fn play_until(&self, description: &str, condition: &str) {
        self.page.eval(&format!(
            "(window.hasPaused = false, (function watch() {{
                const pause = [...document.querySelectorAll('.transport button')].find(it => it.textContent.trim() === 'Pause');
                if (!pause || !({condition})) return requestAnimationFrame(watch);
                pause.click();
                window.hasPaused = true;
            }})(), true)"
        ));

        self.activate_control("Play");
        self.page.wait_until(description, "window.hasPaused");
    }

    fn pause(&self) {
        if self.uses_keyboard {
            // The button that was pressed last still has the focus.
            self.page.press_key("Enter");
        } else {
            self.page.click("Pause");
        }
    }

    fn wait_for_text(&self, text: &str) {
        self.page.wait_for_text(text);
    }

    /// Returns the leader's node number. If there are two leaders, returns the number of the first.
    fn leader_number(&self) -> String {
        let controls = self.page.controls();
        let leader = controls.iter().find(|control| control.name.contains(", leader,"));
        let name = &leader.expect("a leader exists").name;
        name.trim_start_matches('n').split(',').next().expect("there is a number").to_string()
    }

    fn send_request(&self, node: &str, request: &str) {
        self.select_node(node);
        self.activate_control("More…");
        self.activate_control(&format!("Request of n{node}…"));
        self.fill_in(&format!("Request from n{node}"), request);
        self.activate_control("Send");
    }

    fn kill(&self, node: &str) {
        if self.uses_keyboard {
            self.select_node(node);
            self.page.press_key("k");
        } else {
            self.page.kill(node);
        }
    }

    fn partition_leader_into_minority(&self) {
        self.press_dock_button("Split the network");
        self.activate_control("Leader in a minority");
        self.activate_control("Apply partition");
    }

    // ---- The tasks ----

    fn kill_leader_and_check_detection(&self) {
        self.open("#/lab/raft?seed=1");
        let killed = self.leader_number();
        self.kill(&killed);
        self.wait_for_text("Nobody has noticed yet");

        self.page.set_speed("8");
        self.activate_control("Play");
        self.wait_for_text("is the new leader (term 2)");
        self.pause();
        // A client may still be asking the old leader, which is an error too.
        let is_lit = self.page.has_control("Error: lit");
        self.activate_control(if is_lit { "Error: lit" } else { "Error: dark" });
        let detected = self.page.text_of(".lamp .menu");
        self.page.press_key("Escape");
        assert!(detected.contains(&format!("suspects n{killed}")), "{detected}");
        assert_ne!(self.leader_number(), killed);
    }

    fn write_on_both_sides_of_a_partition(&self) {
        self.open(crate::RAFT_AFTER_ELECTION);
        let old = self.leader_number();
        self.partition_leader_into_minority();
        self.send_request(&old, "put x 111");
        self.play_until_text("also believes that it leads");

        // The old leader's state explains why it cannot commit.
        self.open_tab("State");
        self.select_node(&old);
        self.wait_for_text("on 2 of 5 servers: 3 are needed");

        let controls = self.page.controls();
        let leads = |name: &str| name.contains(", leader,") && !name.contains(&format!("n{old},"));
        let new = controls.iter().find(|control| leads(&control.name)).expect("there are two");
        let new = new.name.trim_start_matches('n').split(',').next().expect("it has a number");
        self.send_request(new, "put x 222");
        self.press_dock_button("Heal the network");

        // The old leader steps down at once, but its log is repaired only some heartbeats later.
        let clock = "parseFloat(document.querySelector('[data-clock]').textContent)";
        let healed = self.page.eval(clock);
        let is_repaired =
            format!("{clock} > {healed} + 0.3 && {}", has_text_js("all 5 logs are complete"));
        self.play_until("the repair", &is_repaired);
        self.open_tab("Events");
        self.fill_in("Find an event", "deletes");
        self.wait_for_text("put x 111");
        self.open_tab("State");
        self.select_node(&old);
        let log = r"/entry \d+, term 2, [a-z ]+: put x 222/.test(document.body.innerText)";
        self.page.wait_until("the write that survived", log);
    }

    fn inspect_split_vote(&self) {
        self.open("#/lab/raft?scenario=split-vote");
        for text in [
            "Split vote: n1 and n2 cannot win term 1",
            "A split vote: each has two of the four votes",
        ] {
            self.play_until(text, &has_text_js(text));
        }

        self.open_tab("Events");
        self.fill_in("Find an event", "does not vote");
        self.wait_for_text("it already voted for");
    }

    fn fork_and_compare_runs(&self) {
        self.open(crate::RAFT_AFTER_ELECTION);
        let leader = self.leader_number();
        let other = if leader == "1" { "2" } else { "1" };
        self.kill(&leader);
        self.page.press_key("PageDown");
        self.activate_control("Step back");
        self.activate_control("Step back");
        self.kill(other);
        self.wait_for_text("The earlier run is saved");
        self.press_menu_item("Your runs", "Show my runs side by side");
        self.wait_for_text("in “Second run”");
        self.page.wait_for_control(&format!("First run, n{leader},…"));
    }

    fn cause_split_brain_in_bully(&self) {
        self.open("#/lab/bully?seed=1");
        self.press_dock_button("Split the network");
        self.activate_control("Halves");
        self.activate_control("Apply partition");
        self.play_until_text("Split brain");
    }

    fn switch_to_as_printed_variant(&self, lab: &str) {
        self.open(&format!("#/lab/{lab}?seed=1"));
        self.press_dock_button("Options");
        self.activate_control("Faulty implementations");
        self.activate_control("As printed…");
        self.wait_for_text("as printed");
    }

    fn measure_bully_raft_comparison(&self) {
        self.open("#/compare/bully-raft");
        self.activate_control("Measure it");
        self.wait_for_text("The course says fast versus moderate, but the runs measure");
    }

    fn drop_message(&self) {
        self.open(crate::RAFT_AFTER_ELECTION);
        self.page.step_to_next_message();
        if self.uses_keyboard {
            self.focus_stage();
            self.page.press_key("m");
            self.page.press_key("d");
        } else {
            // Messages may overlap, and the newest is on top.
            self.page.eval("[...document.querySelectorAll('[data-hit^=m]')].at(-1).focus()");
            self.page.click("Drop message…");
        }

        self.wait_for_text("is dropped");
    }

    fn cut_link_one_way(&self) {
        self.open("#/lab/raft?seed=1");
        if self.uses_keyboard {
            self.focus_stage();
            self.page.press_key("l");
        } else {
            self.page.click("Link n1 to n2, open");
        }
        self.activate_control("Cut only n2 → n1");
        self.page.wait_for_control("Link n1 to n2, cut from n2 to n1");
    }

    fn share_run_and_open_its_link(&self) {
        self.open("#/lab/raft?seed=1");
        let leader = self.leader_number();
        self.activate_control("Step");
        self.kill(&leader);
        self.press_menu_item("Share", "Embed, QR code, present, file");
        self.page.wait_until("the link", "!!document.querySelector('.share textarea')?.value");

        let link = self.page.eval("document.querySelector('.share textarea').value");
        let other = Page::blank();
        other.goto_url(link.as_str().expect("the value is a string"));
        other.wait_for_text(&format!("The leader n{leader} has crashed"));
        assert_eq!(other.text_of("[data-clock]"), self.page.text_of("[data-clock]"));
    }
}

/// Performs all tasks in order.
fn run_all_tasks(uses_keyboard: bool) {
    let student = Student::new(uses_keyboard);
    student.page.set_viewport_size(1440, 900);
    student.kill_leader_and_check_detection();
    student.write_on_both_sides_of_a_partition();
    student.inspect_split_vote();
    student.fork_and_compare_runs();
    student.cause_split_brain_in_bully();
    student.switch_to_as_printed_variant("bully");
    student.switch_to_as_printed_variant("raft");
    student.measure_bully_raft_comparison();
    student.drop_message();
    student.cut_link_one_way();
    student.share_run_and_open_its_link();
}

#[test]
fn beginner_tasks_can_be_completed_by_pointer() {
    run_all_tasks(false);
}

#[test]
fn beginner_tasks_can_be_completed_by_keyboard() {
    run_all_tasks(true);
}
