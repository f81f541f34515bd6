// The part of `boot.js` that the single file needs too. The build inlines it after the script that starts the program.

import { warnIfBrowserIsOld } from "./errors.js";
import "./frame/main.js";

warnIfBrowserIsOld();
