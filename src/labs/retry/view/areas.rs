//! Where the objects are. Services and the replica take their room from the database.

use faultline_picture::{Rect, Sheet, xywh};

pub struct Areas {
    pub users: Rect,
    pub bands: Rect,
    pub services: Vec<Rect>,
    pub database: Rect,
    pub replica: Rect,
}

impl Areas {
    pub fn new(sheet: &Sheet, service_count: usize, has_replica: bool) -> Areas {
        let users = sheet.pick(
            xywh(1.0, 196.0, 190.0, 336.0),
            xywh(4.0, 96.0, 124.0, 218.0),
            xywh(44.0, 1.0, 310.0, 74.0),
        );

        let mut bands = sheet.pick(
            xywh(191.0, 262.0, 305.0, 194.0),
            xywh(128.0, 168.0, 108.0, 92.0),
            xywh(124.0, 75.0, 152.0, 75.0),
        );

        let mut database = sheet.pick(
            xywh(496.0, 132.0, 876.0, 400.0),
            xywh(236.0, 66.0, 400.0, 248.0),
            xywh(44.0, 150.0, 310.0, 295.0),
        );

        if has_replica {
            bands.bottom -= sheet.pick(36.0, 8.0, 0.0);
        }

        let (width, height, gap) = sheet.pick(
            (if service_count > 1 { 184.0 } else { 104.0 }, 50.0, 18.0),
            (76.0, 40.0, 14.0),
            (310.0, 24.0, 14.0),
        );

        let service = |index: usize| match index as f64 * (height + gap) {
            offset if sheet.is_upright() => {
                xywh(database.left, database.top + offset, width, height)
            }
            _ if index == 0 => xywh(bands.right, bands.top + 6.0, width, bands.height() - 12.0),
            offset => xywh(bands.right, bands.top + 6.0 - offset, width, height),
        };

        let services: Vec<Rect> = (0..service_count).map(service).collect();
        match services.last() {
            Some(last) if sheet.is_upright() => database.top = last.bottom + gap,
            Some(last) => database.left = last.right + sheet.pick(56.0, 22.0, 0.0),
            None => {}
        }

        let replica = Rect { top: database.bottom - sheet.pick(56.0, 28.0, 26.0), ..database };
        if has_replica {
            database.bottom = replica.top - gap * 0.6;
        }
        Areas { users, bands, services, database, replica }
    }

    /// Returns the area of the bands, including the rates that are written beside them.
    pub fn bands_with_rates(&self, sheet: &Sheet) -> Rect {
        let bands = self.bands;
        if sheet.is_upright() {
            Rect { left: self.users.left, right: self.users.right, ..bands }
        } else {
            Rect::from_centre_size(
                bands.centre(),
                bands.width(),
                bands.height() + 9.0 * sheet.gap(),
            )
        }
    }
}
